// SPDX-License-Identifier: Apache-2.0
// A small app on Slack's own clients, for paging/slack_mock.py. It prints one JSON line for each thing that happens.
import { SocketModeClient } from '@slack/socket-mode';
import { LogLevel, WebClient } from '@slack/web-api';

const [slackApiUrl, botToken, appToken] = process.argv.slice(2);
if (new URL(slackApiUrl).hostname !== '127.0.0.1') throw new Error('this app is only for the mock');

const options = { slackApiUrl, logLevel: LogLevel.ERROR };
const web = new WebClient(botToken, options);
const socket = new SocketModeClient({ appToken, logLevel: LogLevel.ERROR, clientOptions: { slackApiUrl } });
const plain = (text) => ({ type: 'plain_text', text });
const report = (name, value) => console.log(JSON.stringify([name, value]));
const errorOf = (call) =>
  call.then(
    () => 'none',
    (error) => error.data.error,
  );

socket.on('slash_commands', async ({ body, ack }) => {
  await ack({ text: `${body.command} ${body.text} by ${body.user_id}` });
});

socket.on('interactive', async ({ body, ack }) => {
  if (body.type === 'view_submission') {
    await ack({ response_action: 'errors', errors: { title: `Not ${body.view.state.values.title.input.value}` } });
    return;
  }
  await ack();
  if (body.type === 'block_actions') {
    const text = `${body.actions[0].action_id}=${body.actions[0].value} on ${body.container.message_ts}`;
    await fetch(body.response_url, { method: 'POST', body: JSON.stringify({ text }) });
    return;
  }
  const element = { type: 'plain_text_input', action_id: 'input', initial_value: body.message.text };
  const blocks = [{ type: 'input', block_id: 'title', label: plain('Title'), element }];
  const view = { type: 'modal', title: plain('Note'), submit: plain('Save'), blocks };
  await web.views.open({ trigger_id: body.trigger_id, view });
});

const { channel } = await web.conversations.create({ name: 'inc-1' });
await web.conversations.invite({ channel: channel.id, users: 'U0ADA,U0NOBODY', force: true });
const { ts } = await web.chat.postMessage({ channel: channel.id, text: 'first' });
const elements = [{ type: 'button', action_id: 'ack', text: plain('Acknowledge'), value: '7' }];
await web.chat.update({ channel: channel.id, ts, text: 'edited', blocks: [{ type: 'actions', elements }] });
await web.pins.add({ channel: channel.id, timestamp: ts });
report('errors', [
  await errorOf(web.conversations.create({ name: 'inc-1' })),
  await errorOf(web.chat.postMessage({ channel: '#nowhere', text: 'lost' })),
  await errorOf(web.apps.connections.open()),
  await errorOf(new WebClient('xoxb-wrong', options).auth.test()),
]);
await socket.start();
report('connected', (await web.auth.test()).user_id);
process.stdin.on('end', () => process.exit()).resume();
