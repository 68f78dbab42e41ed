// SPDX-License-Identifier: Apache-2.0
// An SMTP server on loopback that keeps what it receives.
import { once } from 'node:events';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { until } from './harness.mjs';

function parse(lines) {
  const blank = lines.indexOf(''),
    headers = lines.slice(0, blank).join('\n');
  return {
    to: /^To: <(.*)>/m.exec(headers)[1],
    headers,
    text: Buffer.from(lines.slice(blank).join(''), 'base64').toString(),
  };
}

export async function mailbox() {
  const emails = [];
  const server = net
    .createServer((socket) => {
      let data; // the lines of the email that is being received
      socket.write('220 ready\r\n');
      createInterface({ input: socket, crlfDelay: Infinity })
        .on('error', () => socket.destroy())
        .on('line', (line) => {
          if (data && line !== '.') return void data.push(line);
          if (data) emails.push(parse(data));
          data = line === 'DATA' ? [] : undefined;
          socket.write(`${{ DATA: 354, QUIT: 221 }[line] ?? 250} ok\r\n`);
        });
    })
    .listen(0, '127.0.0.1')
    .unref();
  await once(server, 'listening');

  // Waits for an email to that address whose text matches, removes it, and returns the match.
  async function take(to, pattern = /http\S+\/login\/link\/\S+/) {
    const email = await until(`an email to ${to}`, () => emails.find((one) => one.to === to && pattern.test(one.text)));
    emails.splice(emails.indexOf(email), 1);
    return pattern.exec(email.text)[0];
  }
  const url = `smtp://127.0.0.1:${server.address().port}`;
  return {
    emails,
    take,
    provider: { name: 'mail', channel: 'CHANNEL_EMAIL', url, sender: 'pager@example.org', noTls: true },
  };
}
