/** The pictures and sounds of the people in a call. */
import { h, icon, reconcile } from '../../dom.js';
import { t } from '../../settings.js';
import { avatar } from '../symbol.js';
import { drawPlayer } from './player.js';

/** @typedef {import('../../logic/client.js').Client} Client */
/** @typedef {import('../../logic/calls/participation.js').Participant} Participant */

/** @param {HTMLElement} list @param {Client} client @param {Participant[]} participants @param {'camera' | 'screen'} source */
export function showTiles(list, client, participants, source) {
  const shown = participants.filter(({ screen }) => source === 'camera' || screen);
  list.style.setProperty('--columns', String(Math.ceil(Math.sqrt(shown.length))));
  reconcile(list, shown, { key: ({ id }) => id, create: (participant) => drawTile(client, participant, source) });
}

/** @param {Client} client @param {Participant} participant @param {'camera' | 'screen'} source @returns {HTMLElement} */
function drawTile({ people }, participant, source) {
  const { user, isOwn, [source]: track } = participant;
  const isPerson = source === 'camera';
  const isSpeaking = isPerson && participant.isSpeaking;
  const isMuted = isPerson && participant.isMuted;
  const name = people.inSentence(user);
  const caption = !isPerson ? t.calls.screenOf(name) : isOwn ? t.calls.you(name) : name;
  const classes = ['call-tile', isOwn && 'is-own', isSpeaking && 'is-speaking', isMuted && 'is-muted'].filter(Boolean).join(' ');
  return h('li', { class: classes, 'data-user': user, 'data-source': source },
    track ? drawPlayer(track, () => h('video', { muted: true, playsInline: true })) : avatar(people.label(user), people.pictureOf(user)),
    h('p', null,
      h('span', { class: 'name' }, caption),
      isMuted && h('span', { role: 'img', 'aria-label': t.calls.muted }, icon('microphoneOff')),
      isSpeaking && h('span', { role: 'img', 'aria-label': t.calls.speaking }, icon('pulse'))));
}

/** @param {HTMLElement} parent @param {Participant[]} participants @param {string} speaker the id of the chosen device */
export function playSounds(parent, participants, speaker) {
  const sounds = participants.flatMap(({ user, microphone }) => (microphone ? { user, microphone } : []));
  reconcile(parent, sounds, {
    key: ({ microphone }) => `${microphone.id} ${speaker}`,
    isSame: () => true,
    create: ({ user, microphone }) => drawPlayer(microphone, () => {
      const player = h('audio', { 'data-user': user });
      if (speaker) player.setSinkId?.(speaker).catch((error) => console.warn('the default speaker stands in for the chosen one', error));
      return player;
    }),
  });
}
