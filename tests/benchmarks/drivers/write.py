"""Inserts numbers until it is killed, and prints each acknowledged number, or the error.

Arguments: COLLECTION PAUSE_MILLIS BYTES

Unless BYTES is 0, each write is an upsert of that many random bytes, which counts how often it was applied.
"""
import itertools
import os
import sys
import time

from pymongo import MongoClient
from pymongo.errors import PyMongoError

collection = MongoClient(os.environ["MONGODB_URI"]).get_default_database()[sys.argv[1]]
size = int(sys.argv[3])
for number in itertools.count():
    try:
        if size:
            collection.update_one({"_id": number}, {"$inc": {"applied": 1}, "$set": {"data": os.urandom(size)}}, upsert=True)
        else:
            collection.insert_one({"_id": number})
        print(number, flush=True)
    except PyMongoError as error:
        print(repr(error), flush=True)
    time.sleep(int(sys.argv[2]) / 1000)
