"""Creates the topic and the queues, and connects them to the functions."""

import json

import orders
from aws import client
from runtime import Json

TOPIC = "orders"
STATES = ["placed", "reserved", "paid"]
MAX_RECEIVES = 5
DEAD_LETTER_SECONDS = 14 * 24 * 60 * 60


def setup(event: Json) -> None:
    topic = client("sns").create_topic(Name=TOPIC)["TopicArn"]
    dead = create_queue("dead", MessageRetentionPeriod=str(DEAD_LETTER_SECONDS))
    policy = json.dumps({"deadLetterTargetArn": dead, "maxReceiveCount": MAX_RECEIVES})
    queues = {state: create_queue(state, RedrivePolicy=policy) for state in STATES}
    for state, queue in queues.items():
        client("sns").subscribe(
            TopicArn=topic,
            Protocol="sqs",
            Endpoint=queue,
            Attributes={
                "FilterPolicy": json.dumps({"state": [state]}),
                "RawMessageDelivery": "true",
            },
        )
    table = client("dynamodb").describe_table(TableName=orders.TABLE)["Table"]
    connect(table["LatestStreamArn"], "announce", StartingPosition="TRIM_HORIZON")
    connect(queues["placed"], "reserve_stock")
    connect(queues["reserved"], "charge")
    connect(queues["paid"], "ship")


def create_queue(name: str, **attributes: str) -> str:
    """Returns the queue's ARN."""
    sqs = client("sqs")
    url = sqs.create_queue(QueueName=name)["QueueUrl"]
    # CreateQueue would reject these if the queue exists with other attributes.
    sqs.set_queue_attributes(QueueUrl=url, Attributes=attributes)
    found = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])
    return str(found["Attributes"]["QueueArn"])


def connect(source: str, function: str, **settings: str) -> None:
    functions = client("lambda")
    pair = {"EventSourceArn": source, "FunctionName": function}
    partial = {"FunctionResponseTypes": ["ReportBatchItemFailures"]}
    try:
        functions.create_event_source_mapping(**pair, **partial, **settings)
    except functions.exceptions.ResourceConflictException:
        # An older mapping would ignore our failure reports, and delete those messages.
        [old] = functions.list_event_source_mappings(**pair)["EventSourceMappings"]
        functions.update_event_source_mapping(UUID=old["UUID"], **partial)
