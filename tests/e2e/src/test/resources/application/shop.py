"""An application that knows only its connection Secret.

shop.py                   tries what it may and may not do, and prints how each attempt ends
shop.py write NAME BYTES  inserts documents of that size until it is stopped, and prints the result of each write
shop.py once ID           connects again and again until one write is acknowledged, and prints that time
shop.py load              replaces documents and builds indexes until it is stopped, and prints its progress
shop.py book NAME         counts with retryable writes and with transactions, watches the latter, and prints each number
"""

import functools
import itertools
import os
import re
import sys
import threading
import time

from pymongo import MongoClient, ReplaceOne, ReturnDocument
from pymongo.errors import OperationFailure, PyMongoError, ServerSelectionTimeoutError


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


def write(uri, name, size):
    visits = MongoClient(uri, appname=name).get_default_database().visits
    for number in itertools.count():
        begun = time.monotonic()
        try:
            visits.insert_one({"_id": f"{name}/{number}", "data": os.urandom(size)})
            print(f"acknowledged {name}/{number} {(time.monotonic() - begun) * 1000:.0f}", flush=True)
        except PyMongoError as error:
            print(f"failed {name}/{number} at {time.strftime('%T')}: {error!r}", flush=True)
        time.sleep(0.2)


def once(uri, key):
    while True:
        try:
            with MongoClient(uri, appname=key, w="majority", serverSelectionTimeoutMS=3000) as client:
                client.get_default_database().visits.replace_one({"_id": key}, {}, upsert=True)
                print(f"{time.time() * 1000:.0f}", flush=True)
                return
        except PyMongoError as error:
            print(f"failed at {time.strftime('%T')}: {error!r}", flush=True)
            time.sleep(0.2)


def load(uri):
    """Writes up to 4 MB a second, a quarter of it random, to at most 100,000 documents. The limits keep the backups small."""
    items = MongoClient(uri, appname="load").get_default_database().items
    writers, batch, thousand = 4, 50, 1000

    def replace(writer, turn):
        first = (turn * writers + writer) * thousand % 100_000
        for start in range(first, first + thousand, batch):
            documents = ({"_id": key, "tag": os.urandom(8).hex(), "data": os.urandom(1000) + bytes(3000)} for key in range(start, start + batch))
            items.bulk_write([ReplaceOne({"_id": it["_id"]}, it, upsert=True) for it in documents])
        return "replaced 1000 documents"

    def index(_):
        items.drop_index(items.create_index("tag"))
        return "indexed"

    def repeat(seconds, work):
        for turn in itertools.count():
            begun = time.monotonic()
            try:
                result = work(turn)
            except PyMongoError as error:
                result = f"failed at {time.strftime('%T')}: {error!r}"
            os.write(1, f"{result}\n".encode())
            time.sleep(max(0, begun + seconds - time.monotonic()))

    for writer in range(writers):
        threading.Thread(target=repeat, args=(writers, functools.partial(replace, writer))).start()
    time.sleep(20)
    repeat(60, index)


def book(uri, name):
    shop = MongoClient(uri, appname=name, w="majority").get_default_database()

    def report(kind, result, begun):
        os.write(1, f"{time.time() * 1000:.0f} {(time.time() - begun) * 1000:.0f} {kind} {result}\n".encode())

    def increment(counter, session=None):
        return shop.counters.find_one_and_update(
            {"_id": f"{name}/{counter}"}, {"$inc": {"value": 1}}, upsert=True, return_document=ReturnDocument.AFTER, session=session
        )["value"]

    def booking(session):
        number = increment("transactions", session)
        shop.bookings.insert_one({"writer": name, "number": number, "time": time.time()}, session=session)
        return number

    def transaction():
        with shop.client.start_session() as session:
            return session.with_transaction(booking)

    def repeat(kind, work):
        while True:
            begun = time.time()
            try:
                report(kind, work(), begun)
            except PyMongoError as error:
                report("failed", f"{kind}: {error!r}", begun)
            time.sleep(0.2)

    pipeline = [{"$match": {"fullDocument.writer": name}}]
    changes = shop.bookings.watch(pipeline)
    threading.Thread(target=repeat, args=("write", lambda: increment("writes"))).start()
    threading.Thread(target=repeat, args=("transaction", transaction)).start()
    while True:
        try:
            booked = changes.next()["fullDocument"]
            report("event", booked["number"], booked["time"])
        except OperationFailure as error:
            # A mongod that has just started answers this until it has loaded its keys. Drivers don't resume after it.
            if error.details["codeName"] != "KeyNotFound":
                raise
            changes = shop.bookings.watch(pipeline, resume_after=changes.resume_token)


def explore(uri):
    attempt("transaction", uri, order)
    attempt("orders", uri, count)
    attempt("another database", uri, lambda client: client.bank.accounts.find_one())
    attempt("without credentials", re.sub("//[^@]*@", "//", uri), count)
    attempt("without TLS", re.sub("&tlsCAFile=[^&]*", "", uri).replace("tls=true", "tls=false"), count, seconds=1)


if __name__ == "__main__":
    if sys.argv[1:2] == ["write"]:
        write(os.environ["MONGODB_URI"], sys.argv[2], int(sys.argv[3]))
    elif sys.argv[1:2] == ["once"]:
        once(os.environ["MONGODB_URI"], sys.argv[2])
    elif sys.argv[1:2] == ["load"]:
        load(os.environ["MONGODB_URI"])
    elif sys.argv[1:2] == ["book"]:
        book(os.environ["MONGODB_URI"], sys.argv[2])
    else:
        explore(os.environ["MONGODB_URI"])
