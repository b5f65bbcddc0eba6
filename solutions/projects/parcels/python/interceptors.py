"""Runs code before each method of a service."""

from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Any

import grpc

Context = grpc.aio.ServicerContext[Any, Any]
Metadata = list[tuple[str, str | bytes]]
Hook = Callable[[str, Context], Awaitable[None]]


class BeforeCall(grpc.aio.ServerInterceptor):
    """Calls a hook with the method's name and the call's context."""

    def __init__(self, service: str, hook: Hook) -> None:
        self.service = service
        self.hook = hook

    async def intercept_service(
        self, continuation: Any, details: grpc.HandlerCallDetails
    ) -> Any:
        handler = await continuation(details)
        service, _, method = details.method.removeprefix("/").partition("/")
        if handler is None or service != self.service:
            return handler

        # Only a handler gets the context, so return one that wraps the original.
        async def unary(request: Any, context: Context) -> Any:
            await self.hook(method, context)
            return await handler.unary_unary(request, context)

        async def stream(request: Any, context: Context) -> AsyncIterator[Any]:
            await self.hook(method, context)
            async for response in handler.unary_stream(request, context):
                yield response

        codecs = (handler.request_deserializer, handler.response_serializer)
        if handler.response_streaming:
            return grpc.unary_stream_rpc_method_handler(stream, *codecs)
        return grpc.unary_unary_rpc_method_handler(unary, *codecs)


def request_id_metadata(context: Context) -> Metadata:
    metadata = context.invocation_metadata() or ()
    return [(key, value) for key, value in metadata if key == "x-request-id"]


async def echo_request_id(method: str, context: Context) -> None:
    # The headers go out before the method runs, so a call that fails has them too.
    await context.send_initial_metadata(request_id_metadata(context))
