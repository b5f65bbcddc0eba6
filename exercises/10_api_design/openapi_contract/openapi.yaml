# Write an OpenAPI spec that passes contract tests
#
# A partner wants to generate a client for your orders API, but all you have is the team's notes
# below. Describe the service in OpenAPI 3.1. `GET /health` is already done as an example. Delete
# each TODO line when you finish its step.
#
# ```text
# Operation          Success                          Errors
# GET  /health       200 {"up": true}                 none
# GET  /orders/{id}  200 an order                     400, 401, 404
# GET  /orders       200 a page                       400, 401
# POST /orders       201 an order, Location header    400, 401, 422
#
# order    {"id": 2, "item": "cup", "count": 1, "status": "paid", "note": "a gift"}
# page     {"orders": [an order, ...], "next": 2}
# problem  {"type": "about:blank", "title": "Not Found", "status": 404}
# ```
#
# - Every operation except `GET /health` needs a bearer token.
# - An error's body is a problem, sent as `application/problem+json`. Every other body is
#   `application/json`. All numbers are integers.
# - A response always has all the properties shown. An order's `status` is `open`, `paid` or
#   `shipped`, and its `note` is null if it has none. On the last page, `next` is null.
# - The path parameter `id` is at least 1. `GET /orders` has two optional query parameters: `limit`
#   (1 to 100) and `after` (at least 0).
# - `POST /orders` needs an object with `item` (1 to 40 characters) and `count` (1 to 99). The only
#   other property that it accepts is an optional `note`, which must be a string.
#
# Your document must follow these rules:
#
# 1. The document contains exactly the service's four operations. Each operation individually lists
#    exactly the status codes that the table shows for it. Each response has a `description`.
# 2. Each response with a body declares its single media type and a schema that matches the actual
#    responses. The 201 response also declares its `Location` header, with a schema.
# 3. Response schemas are strict. They reject a missing property, an extra property, a wrong type
#    and an unknown order status. They allow null only where the service sends it.
# 4. Every parameter and the request body have a schema that allows exactly what the service
#    accepts. They are `required` if and only if a request can't omit them.
# 5. An operation that needs a token declares that with a security scheme whose type is `http` and
#    whose scheme is `bearer`. An operation that doesn't need a token must not require one.
# 6. The request body has an `example` next to its schema, and the service accepts that example.
#    Every `example` or `examples` next to a schema is valid against that schema.
#
# ```text
# the service:   GET /orders/99   404   Content-Type: application/problem+json
# the document:  paths > /orders/{id} > get > responses > "404" > content > application/problem+json
# ```
#
# How it's tested: the tests send valid and invalid requests to the real router and check both the
# requests and the responses against your document. Then they corrupt each response and expect your
# schemas to reject it. `$ref` may point anywhere within this file.
#
# `backlings serve openapi_contract` starts the service and prints `curl` commands to try.

openapi: 3.1.0
info:
  title: Orders
  version: "1.0"
paths:
  /health:
    get:
      summary: Whether the service is running
      responses:
        "200":
          description: It is running.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Health" }
  # TODO step 1: GET /orders/{id}, with its parameter and all its responses
  # TODO step 2: GET /orders, with its two parameters
  # TODO step 3: POST /orders, with its request body and an example
components:
  # TODO step 4: a security scheme, and `security` where it applies
  schemas:
    Health:
      type: object
      properties:
        up: { type: boolean }
      required: [up]
      additionalProperties: false
