// Prints the addresses of the members that mongosh has discovered.
db.hello().hosts.forEach((host) => print(host));
