sh.enableSharding('shop', 'mongo-shard-1')

db.orders.insertMany([{_id: 1}, {_id: 100}])
sh.shardCollection('shop.orders', {_id: 1})
sh.splitAt('shop.orders', {_id: 50})
db.adminCommand({moveChunk: 'shop.orders', find: {_id: 100}, to: 'mongo-shard-0', _waitForDelete: true})
sh.addShardToZone('mongo-shard-0', 'new')
sh.updateZoneKeyRange('shop.orders', {_id: 50}, {_id: MaxKey()}, 'new')

sh.shardCollection('shop.customers', {name: 'hashed'})

db.createCollection('visits', {timeseries: {timeField: 'at', metaField: 'page'}})
sh.shardCollection('shop.visits', {'page.path': 1, at: 1})
db.visits.insertOne({at: new Date(), page: {path: '/'}})
