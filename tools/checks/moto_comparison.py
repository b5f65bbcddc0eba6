"""Sends the same boto3 calls to awssim and to Moto, and compares what boto3 returns."""

import json
import logging
import os
from collections.abc import Iterator
from importlib import import_module
from typing import Any
from unittest.mock import patch

Json = dict[str, Any]

ENVIRONMENT = {
    "AWS_ACCESS_KEY_ID": "test",
    "AWS_SECRET_ACCESS_KEY": "test",
    "AWS_DEFAULT_REGION": "us-east-1",
    "AWS_CONFIG_FILE": os.devnull,
    "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
    "AWS_EC2_METADATA_DISABLED": "true",
    "AWS_MAX_ATTEMPTS": "1",
    "MOTO_ACCOUNT_ID": "000000000000",
    "NO_PROXY": "127.0.0.1",
}
# Each server chooses these values, so only their presence is compared.
GENERATED = {
    *("LatestStreamArn", "MessageId", "QueueUrl", "QueueUrls", "ReceiptHandle"),
    *("SubscriptionArn", "UUID"),
}
# The wording of errors differs, and so does the field in which boto3 puts it.
WORDING = {"Message", "message"}
# The metadata that awssim leaves out.
OMITTED = {
    *("AcceptRanges", "BillingModeSummary", "BucketName", "ChecksumAlgorithm", "ChecksumCRC32"),
    *("Condition", "ConsumedCapacity", "ContentType", "CreationDateTime", "EncodingType"),
    *("DeletionProtectionEnabled", "GlobalSecondaryIndexes", "ItemCollectionMetrics", "ItemCount"),
    *("Key", "LastModified", "LatestStreamLabel", "LocalSecondaryIndexes", "Location", "MaxKeys"),
    *("MD5OfMessageAttributes", "Name", "Owner", "Prefix", "ProvisionedThroughput", "StorageClass"),
    *("TableSizeBytes", "WarmThroughput"),
}


class Session:
    """Records the response to each call, whether or not it is an error."""

    def __init__(self, url: str) -> None:
        services = ["dynamodb", "lambda", "s3", "sns", "sqs"]
        boto3 = import_module("boto3")
        self.clients = {it: boto3.client(it, endpoint_url=url) for it in services}
        self.responses: list[tuple[str, Json]] = []

    def __call__(self, name: str, **arguments: Any) -> Json:
        service, operation = name.split(".")
        client = self.clients[service]
        try:
            response: Json = getattr(client, operation)(**arguments)
        except client.exceptions.ClientError as error:
            response = {**error.response, "Exception": type(error).__name__}
        response["Status"] = response.pop("ResponseMetadata")["HTTPStatusCode"]
        if "Body" in response:
            response["Body"] = response["Body"].read()
        self.responses.append((name, response))
        return response


def key(n: int) -> Json:
    return {"id": {"S": "a"}, "n": {"N": str(n)}}


def take(n: int, count: int) -> Json:
    return {
        "TableName": "loans",
        "Key": key(n),
        "UpdateExpression": "SET copies = copies - :n",
        "ConditionExpression": "copies >= :n",
        "ExpressionAttributeValues": {":n": {"N": str(count)}},
        "ReturnValuesOnConditionCheckFailure": "ALL_OLD",
    }


def use_dynamodb(call: Session) -> None:
    table = {"TableName": "loans"}
    schema = [("id", "HASH", "S"), ("n", "RANGE", "N")]
    call("dynamodb.describe_table", **table)
    for _ in range(2):
        call(
            "dynamodb.create_table",
            **table,
            KeySchema=[{"AttributeName": it, "KeyType": role} for it, role, _ in schema],
            AttributeDefinitions=[{"AttributeName": it, "AttributeType": t} for it, _, t in schema],
            BillingMode="PAY_PER_REQUEST",
            StreamSpecification={"StreamEnabled": True, "StreamViewType": "NEW_AND_OLD_IMAGES"},
        )
    call("dynamodb.describe_table", **table)
    for n in [2, 10, 1, 1]:
        item = {**key(n), "copies": {"N": "5"}, "tags": {"M": {"é": {"BOOL": True}}}}
        call(
            "dynamodb.put_item", **table, Item=item, ConditionExpression="attribute_not_exists(id)"
        )
    for n, count in [(1, 2), (1, 4), (7, 1)]:
        call("dynamodb.update_item", **take(n, count), ReturnValues="ALL_NEW")
    for invalid in ["SET total = :n", "SET copies = :undefined", "SET copies = absent + :n"]:
        call("dynamodb.update_item", **{**take(1, 1), "UpdateExpression": invalid})
    for second in [take(2, 1), take(2, 9), take(7, 1), take(1, 1)]:
        actions = [{"Update": take(1, 1)}, {"Update": second}]
        call("dynamodb.transact_write_items", TransactItems=actions)
    writes = [{"PutRequest": {"Item": key(3)}}, {"DeleteRequest": {"Key": key(4)}}]
    call("dynamodb.batch_write_item", RequestItems={"loans": writes})

    read = {**table, "ConsistentRead": True}
    for wanted in [key(1), key(7), {"id": {"S": "a"}}]:
        call("dynamodb.get_item", **read, Key=wanted)
    for keys in [[key(2), key(7)], [key(2), key(2)]]:
        call(
            "dynamodb.batch_get_item",
            RequestItems={"loans": {"Keys": keys, "ConsistentRead": True}},
        )
    gets = [{"Get": {**table, "Key": key(n)}} for n in [2, 7]]
    call("dynamodb.transact_get_items", TransactItems=gets)
    query = {
        **read,
        "KeyConditionExpression": "id = :id AND n >= :n",
        "ExpressionAttributeValues": {":id": {"S": "a"}, ":n": {"N": "2"}},
    }
    variants: list[Json] = [
        {},
        {"ScanIndexForward": False, "Limit": 2},
        {"ExclusiveStartKey": key(3), "ProjectionExpression": "copies"},
        {"FilterExpression": "attribute_exists(copies)", "Select": "COUNT"},
        {"KeyConditionExpression": "id > :id AND n = :n"},
        {"KeyConditionExpression": "id = :id AND copies = :n"},
    ]
    for variant in variants:
        call("dynamodb.query", **{**query, **variant})
    call("dynamodb.delete_item", **table, Key=key(3), ReturnValues="ALL_OLD")


def use_messaging(call: Session) -> None:
    call("sqs.get_queue_url", QueueName="late")
    call("sqs.list_queues")
    queue = {"QueueUrl": call("sqs.create_queue", QueueName="late")["QueueUrl"]}
    settings = {"VisibilityTimeout": "600"}
    call("sqs.create_queue", QueueName="late", Attributes=settings)
    call("sqs.set_queue_attributes", **queue, Attributes=settings)
    call("sqs.create_queue", QueueName="late")
    call("sqs.list_queues")
    found = call("sqs.get_queue_attributes", **queue, AttributeNames=["QueueArn", *settings])
    arn = found["Attributes"]["QueueArn"]

    topic = {"TopicArn": call("sns.create_topic", Name="loans")["TopicArn"]}
    routing = {"RawMessageDelivery": "true", "FilterPolicy": json.dumps({"kind": ["late"]})}
    for _ in range(2):
        call("sns.subscribe", **topic, Protocol="sqs", Endpoint=arn, Attributes=routing)
    call("sns.list_topics")
    call("sns.list_subscriptions_by_topic", **topic)
    call("sns.publish", TopicArn=topic["TopicArn"] + "x", Message="lost")
    for kind in ["late", "early"]:
        attributes = {"kind": {"DataType": "String", "StringValue": kind}}
        message = {"Message": f"{kind} & é+<", "MessageAttributes": attributes}
        call("sns.publish", **topic, **message)
        call("sns.publish_batch", **topic, PublishBatchRequestEntries=[{"Id": "a", **message}])
    for ids in ["ab", "aa", "abcdefghijk"]:
        call(
            "sns.publish_batch",
            **topic,
            PublishBatchRequestEntries=[{"Id": it, "Message": it} for it in ids],
        )
        call(
            "sqs.send_message_batch", **queue, Entries=[{"Id": it, "MessageBody": it} for it in ids]
        )
    received = call(
        "sqs.receive_message", **queue, MaxNumberOfMessages=10, MessageAttributeNames=["All"]
    )
    entry = {"Id": "a", "ReceiptHandle": received["Messages"][0]["ReceiptHandle"]}
    call("sqs.delete_message_batch", **queue, Entries=[entry])
    call("sqs.receive_message", **queue)

    call("lambda.create_event_source_mapping", EventSourceArn=arn, FunctionName="absent")
    call("lambda.list_event_source_mappings", EventSourceArn=arn)


def use_s3(call: Session) -> None:
    letter = {"Bucket": "letters", "Key": "a b/é.json"}
    call("s3.put_object", **letter, Body="early")
    call("s3.create_bucket", Bucket="letters")
    for _ in range(2):
        call("s3.head_object", **letter)
        call("s3.get_object", **letter)
        call("s3.put_object", **letter, Body="é\r\n", IfNoneMatch="*")
    call("s3.list_objects_v2", Bucket="letters")
    call("s3.delete_object", **letter)


def responses(url: str) -> list[tuple[str, Json]]:
    session = Session(url)
    for use in [use_dynamodb, use_messaging, use_s3]:
        use(session)
    return session.responses


def compare(path: str, ours: object, theirs: object) -> Iterator[str]:
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for name in sorted((ours.keys() | (theirs.keys() - OMITTED)) - WORDING):
            if not (name in GENERATED and name in ours and name in theirs):
                yield from compare(f"{path}.{name}", ours.get(name), theirs.get(name))
    elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        for pair in zip(ours, theirs, strict=True):
            yield from compare(path, *pair)
    elif ours != theirs:
        yield f"{path}: awssim has {ours!r}, and Moto has {theirs!r}"


def differences(awssim_url: str) -> list[str]:
    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    with patch.dict(os.environ, ENVIRONMENT, clear=True):
        moto = import_module("moto.server").ThreadedMotoServer("127.0.0.1", 0, verbose=False)
        moto.start()
        try:
            moto_url = f"http://127.0.0.1:{moto.get_host_and_port()[1]}"
            pairs = list(zip(responses(awssim_url), responses(moto_url), strict=True))
        finally:
            moto.stop()
    print(f"compared {len(pairs)} responses")
    return [it for (name, ours), (_, theirs) in pairs for it in compare(name, ours, theirs)]
