'use strict'
// Run it with a replica set: setkeeper up -- npm test

const assert = require('node:assert')
const { test } = require('node:test')
const { MongoClient } = require('mongodb')
const { withFailover } = require('./failover')
const { Orders } = require('./orders')

test('no order is lost or placed twice when the primary steps down', async () => {
  const client = withFailover(new MongoClient(process.env.MONGODB_URI))
  try {
    const orders = new Orders(client)
    for (let i = 0; i < 100; i++) {
      if (i === 50) await client.db('admin').command({ replSetStepDown: 20, force: true })
      await orders.place(`order-${i}`, 'tea')
    }
    assert.strictEqual(await orders.count(), 100)
  } finally {
    await client.close()
  }
})
