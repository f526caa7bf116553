"""An application that knows only its connection Secret. It prints how each attempt ends."""

import os
import re

from pymongo import MongoClient
from pymongo.errors import OperationFailure, ServerSelectionTimeoutError


def attempt(name, uri, work, seconds=120):
    try:
        with MongoClient(uri, serverSelectionTimeoutMS=seconds * 1000) as client:
            result = work(client)
    except OperationFailure as refusal:
        result = refusal.details["codeName"]
    except ServerSelectionTimeoutError:
        result = "no server"
    print(f"{name}: {result}", flush=True)


def count(client):
    return client.get_default_database().orders.count_documents({})


def order(client):
    shop = client.get_default_database()

    def both(session):
        shop.orders.insert_one({"item": "tea"}, session=session)
        shop.stock.update_one({"_id": "tea"}, {"$inc": {"left": -1}}, upsert=True, session=session)

    with client.start_session() as session:
        session.with_transaction(both)
    return "committed in " + shop.name


if __name__ == "__main__":
    uri = os.environ["MONGODB_URI"]
    attempt("transaction", uri, order)
    attempt("orders", uri, count)
    attempt("another database", uri, lambda client: client.bank.accounts.find_one())
    attempt("without login", re.sub("//[^@]*@", "//", uri), count)
    attempt("without TLS", re.sub("&tlsCAFile=[^&]*", "", uri).replace("tls=true", "tls=false"), count, seconds=1)
