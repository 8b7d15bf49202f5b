// An ordinary Bolt app, which knows nothing of Papo. app.py does the same.

import { readFileSync } from 'node:fs';

import { App, Assistant } from '@slack/bolt';

const { SLACK_BOT_TOKEN: token, SLACK_APP_TOKEN: appToken, SLACK_SIGNING_SECRET: signingSecret, PORT: port } = process.env;
const failed = new Set();

/**
 * Bolt acknowledges an event right after this, so nothing later could fail in time.
 * @param {object} source
 * @param {{event?: {text?: string}, event_id?: string}} body
 */
async function authorize(source, body) {
  if (body.event?.text === 'fail once' && !failed.has(body.event_id)) {
    failed.add(body.event_id);
    throw new Error('This event is not acknowledged.');
  }
  return { botToken: token, botId: identity.bot_id, botUserId: identity.user_id };
}

const app = new App(port ? { authorize, signingSecret } : { authorize, appToken, socketMode: true });
const identity = await app.client.auth.test({ token });
// Bolt would acknowledge the event after its own AuthorizationError.
app.error((error) => Promise.reject(error.original ?? error));

/**
 * @param {string} title
 * @returns {object} A modal that asks for a version.
 */
function form(title) {
  return { ...JSON.parse(readFileSync('form.json', 'utf8')), title: { type: 'plain_text', text: title } };
}

app.assistant(new Assistant({
  threadStarted: ({ setSuggestedPrompts }) => setSuggestedPrompts({ prompts: [{ title: 'Status', message: 'What is live?' }] }),
  userMessage: async ({ message, client, setStatus, setTitle }) => {
    await setStatus('is thinking');
    await setTitle(`About ${message.text}`);
    const stream = client.chatStream({ channel: message.channel, thread_ts: message.thread_ts, buffer_size: 1 });
    await stream.append({ markdown_text: 'It is ' });
    await stream.append({ markdown_text: '**quite' });
    await stream.stop({ markdown_text: ' new**.' });
  },
}));

app.event('app_mention', async ({ event, context, say }) => {
  const text = event.text.replace(`<@${context.botUserId}>`, 'me');
  await say({ text: `<@${event.user}> said: ${text}`, thread_ts: event.ts });
});

app.message('fail once', ({ say }) => say('recovered'));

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
  await respond({ text: `going to ${action.selected_option.value}` });
});

app.action('details', async ({ ack, body, client }) => {
  await ack();
  await client.views.open({ trigger_id: body.trigger_id, view: form('Details') });
});

app.view('deploy', async ({ ack, view }) => {
  const answers = {
    wrong: { response_action: 'errors', errors: { version: 'Não existe.' } },
    update: { response_action: 'update', view: form('Updated') },
    push: { response_action: 'push', view: form('Pushed') },
    clear: { response_action: 'clear' },
  };
  await ack(answers[view.state.values.version.text.value]);
});

app.options('server', async ({ ack, options }) => {
  await ack({ options: [{ text: { type: 'plain_text', text: `${options.value}-1` }, value: '1' }] });
});

app.shortcut(/global|message/, async ({ ack, shortcut, client }) => {
  await ack();
  await client.views.open({ trigger_id: shortcut.trigger_id, view: form(shortcut.message?.text ?? 'Anything') });
});

app.event('app_home_opened', async ({ event, client }) => {
  await client.views.publish({ user_id: event.user, view: { type: 'home', blocks: JSON.parse(readFileSync('blocks.json', 'utf8')) } });
});

app.event(/^reaction_/, async ({ event }) => {
  console.log(event.type);
});

app.command(/^\/javascript/, async ({ ack, command, respond }) => {
  await ack(`deploying ${command.text}`);
  await respond({ text: `deployed ${command.text}`, response_type: 'in_channel' });
});

// Bolt acknowledges an event before its listener runs, so the listeners must finish before the process ends.
process.once('SIGTERM', () => app.stop());
await app.start(port && { port, host: '127.0.0.1' });
