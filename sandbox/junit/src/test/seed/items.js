db.items.insertOne({ _id: 'tea' })
