'use strict'

const mongoose = require('mongoose')

const Item = mongoose.model('Item', new mongoose.Schema({ _id: String, stock: Number }))
const Order = mongoose.model('Order', new mongoose.Schema({ item: String, count: Number }))

/** Places an order and takes its items from the stock, or does neither. */
function place(item, count) {
  return mongoose.connection.transaction(async (session) => {
    await Order.create([{ item, count }], { session })
    const taken = await Item.updateOne({ _id: item, stock: { $gte: count } }, { $inc: { stock: -count } }, { session })
    if (taken.matchedCount === 0) throw new Error(`not enough ${item}`)
  })
}

module.exports = { Item, Order, place }
