"""Inserts numbers until it is killed, and prints each acknowledged number, or the error.

Arguments: COLLECTION PAUSE_MILLIS
"""
import itertools
import os
import sys
import time

from pymongo import MongoClient
from pymongo.errors import PyMongoError

collection = MongoClient(os.environ["MONGODB_URI"]).get_default_database()[sys.argv[1]]
for number in itertools.count():
    try:
        collection.insert_one({"_id": number})
        print(number, flush=True)
    except PyMongoError as error:
        print(repr(error), flush=True)
    time.sleep(int(sys.argv[2]) / 1000)
