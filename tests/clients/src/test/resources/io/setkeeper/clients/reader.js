// Prints every number in the writers' collection.
db.getSiblingDB("clients").numbers.find().forEach((document) => print(document._id));
