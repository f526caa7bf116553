'use strict'

const { subscribe, unsubscribe } = require('node:diagnostics_channel')

/**
 * Keeps a client's operations from hanging when a member fails. Call it before the client connects.
 *
 * If a socket can't take a whole message at once, the driver waits for its event `drain`. A socket that is closed
 * meanwhile never emits that, and no timeout ends the wait. This function emits it, so the driver sees that the
 * connection has failed, and retries the operation. It affects only sockets to the members' ports.
 */
function withFailover (client) {
  const ports = new Set()
  const watch = ({ socket }) => socket.once('connect', () => {
    if (ports.has(socket.remotePort)) socket.once('close', () => wakeWriters(socket))
  })
  return client
    .on('connectionPoolCreated', ({ address }) => ports.add(Number(address.split(':').at(-1))))
    .on('topologyOpening', () => subscribe('net.client.socket', watch))
    .on('topologyClosed', () => unsubscribe('net.client.socket', watch))
}

/** A message that is being compressed is written only after the socket has closed. */
function wakeWriters (socket) {
  const wake = () => setImmediate(() => socket.emit('drain'))
  socket.on('newListener', event => event === 'drain' && wake())
  wake()
}

module.exports = { withFailover }
