// Inserts numbers with w: majority until it is stopped, and prints a line for each, as testkit's Writer reads them.
// This script does not retry a failed write: it skips the number.
const numbers = db.getSiblingDB("clients").numbers;
for (let n = Date.now() % 1000000000; ; n++) {
  try {
    numbers.insertOne({ _id: n, writer: "mongosh" }, { writeConcern: { w: "majority" } });
    print(`ok ${n} ${Date.now()}`);
  } catch (error) {
    print(`failed ${n} ${error.message}`);
  }
  sleep(10);
}
