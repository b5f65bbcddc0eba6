"""The state that all requests share."""

from dataclasses import dataclass

from config import Config
from database import Database
from throttle import LoginThrottle
from user_store import UserStore


@dataclass(frozen=True)
class App:
    config: Config
    users: UserStore
    database: Database
    throttle: LoginThrottle
