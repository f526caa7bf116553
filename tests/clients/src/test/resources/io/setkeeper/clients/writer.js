// Inserts numbers with w: majority until it is stopped, and prints each one when it is acknowledged. This script does
// not retry a failed write: it skips the number and writes the error to stderr. It does not use mongosh's console.error,
// which writes to stdout, among the numbers.
const numbers = db.getSiblingDB("clients").numbers;
for (let n = Date.now() % 1000000000; ; n++) {
  try {
    numbers.insertOne({ _id: n, writer: "mongosh" }, { writeConcern: { w: "majority" } });
    print(n);
  } catch (error) {
    process.stderr.write(`${n} ${error.message}\n`);
  }
  sleep(10);
}
