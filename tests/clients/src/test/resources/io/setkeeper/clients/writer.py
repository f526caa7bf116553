"""Inserts numbers with w: majority until it is stopped, and prints a line for each, as testkit's Writer reads them.

This script does not retry a failed write, because the driver already does. It skips the number.
"""
import sys
import time

import pymongo
from pymongo.errors import PyMongoError
from pymongo.write_concern import WriteConcern

client = pymongo.MongoClient(sys.argv[1])
numbers = client.clients.get_collection("numbers", write_concern=WriteConcern("majority"))
n = int(time.time() * 1000) % 1000000000
while True:
    try:
        numbers.insert_one({"_id": n, "writer": "pymongo"})
        print("ok", n, int(time.time() * 1000), flush=True)
    except PyMongoError as error:
        print("failed", n, error, flush=True)
    n += 1
    time.sleep(0.01)
