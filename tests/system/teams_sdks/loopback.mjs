// SPDX-License-Identifier: Apache-2.0
// Microsoft's packages default to Microsoft's hosts. The scripts override each default, and this makes an omission fail.
import assert from 'node:assert/strict';
import net from 'node:net';

const { connect } = net.Socket.prototype;
net.Socket.prototype.connect = function (...args) {
  const [options] = args.flat();
  assert.equal(options.host, '127.0.0.1', 'a package connects to another host');
  return connect.apply(this, args);
};
