"""Just enough of Conduit for the stages' tests to reach the mistake in an example."""

import os

import jwt
from fastapi import FastAPI

app = FastAPI()


@app.get("/health")
async def health() -> dict[str, str]:
    return {"status": "ok"}


@app.post("/api/users", status_code=201)
async def register() -> dict[str, dict[str, str]]:
    token = jwt.encode({"sub": "1"}, os.environ["TOKEN_SECRET"])
    return {"user": {"token": token}}


@app.get("/api/user")
async def current_user() -> dict[str, dict[str, str]]:
    return {"user": {"username": "ada"}}
