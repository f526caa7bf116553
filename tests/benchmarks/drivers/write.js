// Inserts numbers until it is killed, and prints each acknowledged number, or the error.
// Arguments: COLLECTION PAUSE_MILLIS BYTES
// Unless BYTES is 0, each write is an upsert of that many random bytes, which counts how often it was applied.
const { randomBytes } = require('node:crypto')
const { setTimeout } = require('node:timers/promises')
const { MongoClient } = require('mongodb')

async function write(name, pause, size) {
  const collection = new MongoClient(process.env.MONGODB_URI).db().collection(name)
  for (let number = 0; ; number++) {
    try {
      if (size) {
        await collection.updateOne({ _id: number }, { $inc: { applied: 1 }, $set: { data: randomBytes(size) } }, { upsert: true })
      } else {
        await collection.insertOne({ _id: number })
      }
      console.log(String(number))
    } catch (error) {
      console.log(JSON.stringify(String(error)))
    }
    await setTimeout(pause)
  }
}

write(process.argv[2], Number(process.argv[3]), Number(process.argv[4]))
