'use strict'
// Run it with a replica set: setkeeper up --replicas 1 --database shop -- npm test

const assert = require('node:assert')
const { once } = require('node:events')
const { after, before, test } = require('node:test')
const mongoose = require('mongoose')
const { Item, Order, place } = require('./shop')

before(async () => {
  await mongoose.connect(process.env.MONGODB_URI)
  await Promise.all([Item.init(), Order.init()])
})

after(() => mongoose.disconnect())

test('an order beyond the stock is rolled back', async () => {
  await Item.create({ _id: 'tea', stock: 3 })

  await place('tea', 2)
  await assert.rejects(place('tea', 2), /not enough tea/)

  assert.strictEqual(await Order.countDocuments({ item: 'tea' }), 1)
  assert.strictEqual((await Item.findById('tea')).stock, 1)
})

test('a change stream reports a new order', async (t) => {
  await Item.create({ _id: 'coffee', stock: 1 })
  // The stream opens in the background. With a start time, it can't miss the order.
  const { operationTime } = await mongoose.connection.db.command({ ping: 1 })
  const changes = Order.watch([], { startAtOperationTime: operationTime })
  t.after(() => changes.close())

  const [[change]] = await Promise.all([once(changes, 'change'), place('coffee', 1)])

  assert.strictEqual(change.fullDocument.item, 'coffee')
})
