// An app with a Bolt from before SLACK_API_URL, and with a client from another copy of its package. older.py does the same.

import { WebClient } from '@slack/web-api';
import bolt from 'older-bolt';

const { SLACK_BOT_TOKEN: token, SLACK_APP_TOKEN: appToken } = process.env;
const app = new bolt.App({ token, appToken, socketMode: true });

app.message('who are you', async ({ say }) => {
  const { user } = await new WebClient(token, { slackApiUrl: 'https://slack.com/api/' }).auth.test();
  await say(user);
});

app.command('/older-js', ({ ack }) => ack('still here'));

await app.start();
