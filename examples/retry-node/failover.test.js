'use strict'
// Run it with a replica set: setkeeper up -- npm test

const assert = require('node:assert')
const { randomBytes } = require('node:crypto')
const { subscribe } = require('node:diagnostics_channel')
const { test } = require('node:test')
const { MongoClient } = require('mongodb')
const { withFailover } = require('./failover')

const sockets = []
subscribe('net.client.socket', ({ socket }) => sockets.push(socket))

for (const compressors of ['none', 'zlib']) {
  test(`a write whose connection closes while it is sent is retried (compression: ${compressors})`, { timeout: 60_000 }, async t => {
    const client = withFailover(new MongoClient(process.env.MONGODB_URI, { monitorCommands: true, compressors }))
    t.after(() => client.close())
    const notes = client.db('shop').collection(`notes-${compressors}`)
    await notes.insertOne({})

    client.once('commandStarted', () => sockets.forEach(socket => socket.destroy()))
    await notes.insertOne({ text: randomBytes(1 << 20).toString('hex') })

    assert.strictEqual(await notes.countDocuments(), 2)
  })
}
