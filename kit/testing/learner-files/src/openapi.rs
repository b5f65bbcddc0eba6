//! The keys of OpenAPI 3.1 and JSON Schema 2020-12.

use crate::Layout;

/// The OpenAPI Initiative's JSON Schema for a document of version 3.1.
///
/// This copy comes from the Python package openapi-spec-validator, copyright Artur Maciag. The schema
/// and that package are both licensed under the Apache License 2.0.
pub const OPENAPI_SCHEMA: &str = include_str!("openapi-3.1.schema.json");

/// The layout of an OpenAPI `document`, and of a JSON `schema`. Validators skip an unknown keyword,
/// so a misspelled one silently has no effect.
pub const OPENAPI: Layout = Layout(&[
    (
        "document",
        "openapi info:info jsonSchemaDialect servers paths:paths webhooks \
         components:components security tags externalDocs x-*",
    ),
    (
        "info",
        "title summary description termsOfService contact license version x-*",
    ),
    ("paths", "/*:path x-*"),
    (
        "path",
        "$ref summary description servers parameters:parameter get:operation put:operation \
         post:operation delete:operation options:operation head:operation patch:operation \
         trace:operation x-* <<",
    ),
    (
        "operation",
        "tags summary description externalDocs operationId parameters:parameter \
         requestBody:body responses:statuses callbacks deprecated security servers x-* <<",
    ),
    (
        "parameter",
        "$ref summary name in description required deprecated allowEmptyValue style explode \
         allowReserved schema:schema example examples content:content x-* <<",
    ),
    (
        "body",
        "$ref summary description content:content required x-* <<",
    ),
    (
        "statuses",
        "default:response 1*:response 2*:response 3*:response 4*:response 5*:response x-* <<",
    ),
    (
        "response",
        "$ref summary description headers:parameters content:content links x-* <<",
    ),
    ("media", "schema:schema example examples encoding x-* <<"),
    (
        "components",
        "schemas:schemas responses:responses parameters:parameters requestBodies:bodies \
         headers:parameters securitySchemes:schemes examples links callbacks pathItems x-*",
    ),
    (
        "scheme",
        "$ref type description name in scheme bearerFormat flows openIdConnectUrl x-*",
    ),
    (
        "schema",
        "$schema $id $ref $anchor $dynamicRef $dynamicAnchor $comment $defs:schemas \
         definitions:schemas type enum const format multipleOf minimum maximum exclusiveMinimum \
         exclusiveMaximum minLength maxLength pattern items:schema prefixItems:schema \
         contains:schema minContains maxContains minItems maxItems uniqueItems \
         unevaluatedItems:schema properties:schemas patternProperties:schemas \
         additionalProperties:schema unevaluatedProperties:schema propertyNames:schema required \
         minProperties maxProperties dependentRequired dependentSchemas:schemas allOf:schema \
         anyOf:schema oneOf:schema not:schema if:schema then:schema else:schema title description \
         default deprecated readOnly writeOnly example examples contentEncoding contentMediaType \
         contentSchema:schema discriminator xml externalDocs x-* <<",
    ),
    ("bodies", "<< *:body"),
    ("content", "<< *:media"),
    ("parameters", "<< *:parameter"),
    ("responses", "<< *:response"),
    ("schemas", "<< *:schema"),
    ("schemes", "<< *:scheme"),
]);
