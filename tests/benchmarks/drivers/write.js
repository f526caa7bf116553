// Inserts numbers until it is killed, and prints each acknowledged number, or the error.
// Arguments: COLLECTION PAUSE_MILLIS
const { setTimeout } = require('node:timers/promises')
const { MongoClient } = require('mongodb')

async function write(name, pause) {
  const collection = new MongoClient(process.env.MONGODB_URI).db().collection(name)
  for (let number = 0; ; number++) {
    try {
      await collection.insertOne({ _id: number })
      console.log(String(number))
    } catch (error) {
      console.log(JSON.stringify(String(error)))
    }
    await setTimeout(pause)
  }
}

write(process.argv[2], Number(process.argv[3]))
