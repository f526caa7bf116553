"""command.py URI JSON: runs a command on the database admin, and prints the reply as JSON."""

import sys

from bson import json_util
from pymongo import MongoClient

uri, command = sys.argv[1:]
with MongoClient(uri, appname="setkeeper-e2e", serverSelectionTimeoutMS=120_000) as client:
    print(json_util.dumps(client.admin.command(json_util.loads(command))))
