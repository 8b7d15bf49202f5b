import { button, h, icon, isTouch } from '../dom.js';
import { t } from '../settings.js';

/**
 * The bar that says what the user has left unread in a timeline.
 * @param {import('./timeline.js').Timeline} timeline @returns {{element: HTMLElement, update: () => void}}
 */
export function createUnreadBar(timeline) {
  const text = h('span', { role: 'status' });
  const jump = button([icon('up'), t.reading.jump], () => timeline.visit?.jumpToUnread(), 'link', { name: 'jump', 'aria-label': t.reading.jumpLabel });
  const markRead = () => timeline.conversation && timeline.client.markers.markPlaces(timeline.conversation, [timeline.feed.thread]);
  const element = h('div', { class: 'unread-bar', hidden: true }, text, jump, button(t.reading.markRead, markRead, 'link', { name: 'mark-read' }));
  const update = () => {
    const kind = timeline.visit?.leftUnread;
    if ((kind ?? '') === element.dataset.kind) return;
    element.dataset.kind = kind ?? '';
    if (!kind && element.contains(document.activeElement) && !isTouch()) timeline.focusField();
    element.hidden = !kind;
    text.textContent = kind ? t.reading[kind] : '';
  };
  return { element, update };
}
