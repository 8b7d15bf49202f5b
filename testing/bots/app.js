// An ordinary Bolt app, which knows nothing of Papo. app.py does the same.

import { readFileSync } from 'node:fs';

import { App } from '@slack/bolt';

const app = new App({ token: process.env.SLACK_BOT_TOKEN, appToken: process.env.SLACK_APP_TOKEN, socketMode: true });

app.event('app_mention', async ({ event, context, say }) => {
  const text = event.text.replace(`<@${context.botUserId}>`, 'me');
  await say({ text: `<@${event.user}> said: ${text}`, thread_ts: event.ts });
});

app.message('ask us', async ({ say }) => {
  await say({ text: 'Deploy now?', blocks: JSON.parse(readFileSync('blocks.json', 'utf8')) });
});

app.message(/^event (\d+)/, async ({ body, context }) => {
  console.log(`heard ${context.matches[1]} ${body.event_id}`);
});

app.action('approve', async ({ ack, action, body, respond }) => {
  await ack();
  await respond({ text: `<@${body.user.id}> approved ${action.value}`, replace_original: true });
});

app.action('place', async ({ ack, action, respond }) => {
  await ack();
  await respond({ text: `going to ${action.selected_option.value}`, replace_original: true });
});

app.action('details', async ({ ack, body, client, say }) => {
  await ack();
  const view = { type: 'modal', title: { type: 'plain_text', text: 'Details' }, blocks: [] };
  await client.views.open({ trigger_id: body.trigger_id, view }).catch((error) => say(`\`${error.data.error}\``));
});

app.command('/javascript', async ({ ack, command, respond }) => {
  await ack(`deploying ${command.text}`);
  await respond({ text: `deployed ${command.text}`, response_type: 'in_channel' });
});

// Bolt acknowledges an event before its listener runs, so the listeners must finish before the process ends.
process.once('SIGTERM', () => app.stop());
await app.start();
