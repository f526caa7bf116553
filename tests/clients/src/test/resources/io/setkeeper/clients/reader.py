"""Prints every number in the writers' collection."""
import sys

import pymongo

for document in pymongo.MongoClient(sys.argv[1]).clients.numbers.find():
    print(document["_id"])
