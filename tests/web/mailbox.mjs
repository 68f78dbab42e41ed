// SPDX-License-Identifier: Apache-2.0
// An SMTP server on loopback that keeps what it receives.
import { once } from 'node:events';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { until } from './harness.mjs';

const decode = (base64) => Buffer.from(base64, 'base64').toString().replaceAll('\r\n', '\n');

// `body` is the text part, and `text` is the subject and the body: all that a reader sees.
function parse(lines) {
  const headers = lines.slice(0, lines.indexOf('')).join('\n');
  const header = (name) =>
    new RegExp(`^${name}: (.*(?:\n .*)*)`, 'm')
      .exec(headers)[1]
      .replace(/=\?UTF-8\?B\?(.*?)\?=(\n )?/g, (_, word) => decode(word));
  const part = (type) =>
    decode(new RegExp(`^Content-Type: text/${type};[^]*?\n\n([^-]*)`, 'm').exec(lines.join('\n'))[1]);
  const subject = header('Subject'),
    body = part('plain');
  return {
    to: header('To').slice(1, -1),
    from: header('From'),
    headers,
    subject,
    body,
    text: `${subject}\n${body}`,
    html: part('html'),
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

  // Waits for an email to that address that the function accepts, and removes it.
  async function takeEmail(to, accepts) {
    const email = await until(`an email to ${to}`, () => emails.find((one) => one.to === to && accepts(one)));
    return emails.splice(emails.indexOf(email), 1)[0];
  }
  // The same for a text that matches. Returns the match.
  const take = async (to, pattern = /http\S+\/login\/link\/\S+/) =>
    pattern.exec((await takeEmail(to, (one) => pattern.test(one.text))).text)[0];
  const url = `smtp://127.0.0.1:${server.address().port}`;
  return {
    emails,
    take,
    takeEmail,
    provider: { name: 'mail', channel: 'CHANNEL_EMAIL', url, sender: 'pager@example.org', noTls: true },
  };
}
