/** The screens that people have open, and what a page shows on them. */
import { go } from '../people.mjs';
import { openDetails } from '../stage.mjs';

/** @typedef {{address: string, open?: (page: object) => Promise<unknown>}} Screen */

const at = (address, open) => ({ address, open });

async function search(page) {
  await page.fill('papo-search input', 'plano');
  await page.press('papo-search input', 'Enter');
}

/** @param {import('./company.mjs').Company} company @returns {Record<string, Screen[]>} by their viewers */
export function screensOf({ thread, group }) {
  const channel = [
    at(`#/c/geral/t/${thread}`), at('#/c/geral/fixadas'), at('#/c/geral', (page) => openDetails(page, 'members')),
    at('#/c/geral', (page) => openDetails(page, 'about')),
  ];
  const sections = ['seguranca', 'equipe', 'pessoas', 'canais', 'convites', 'programas', 'armazenamento', 'auditoria'];
  return {
    ana: sections.map((section) => at(`#/administracao/${section}`)),
    bia: [
      ...channel, at('#/c/obras'), at('#/c/cofre'), at(`#/c/${group}`), at('#/busca', search),
      ...['conversas', 'respostas', 'salvas', 'canais', 'pessoas', 'convites'].map((list) => at(`#/${list}`)),
    ],
    gil: [...channel, at('#/pessoas'), at('#/busca', search)],
  };
}

/** @param {object} page @param {Screen} screen */
export async function show(page, { address, open }) {
  if (await page.isVisible('dialog')) await page.keyboard.press('Escape');
  await go(page, address);
  await open?.(page);
}

/** What tells of this visit, and not of the chat. */
const OF_THE_VISIT = ['.notice', '.spoken', '.log .line', '.unread-bar', 'papo-message-notice', '.actions'].join();

/** The texts, the values of fields, and the controls that are offered. @param {object} page @returns {Promise<string[]>} */
export const contentOf = (page) => page.evaluate((skipped) => {
  const read = (node) => {
    if (node instanceof Text) return node.data.trim() || [];
    if (!(node instanceof HTMLElement) || node.matches(skipped)) return [];
    if (!node.checkVisibility() && getComputedStyle(node).display !== 'contents') return [];
    if (node.matches('input, textarea')) return `[${node.type} ${node.value} ${node.placeholder} ${node.checked} ${node.disabled}]`;
    const label = node.getAttribute('aria-label');
    return [...label ? [`(${label})`] : [], ...[...node.childNodes].flatMap(read)];
  };
  return [...document.querySelectorAll('papo-chat > main, dialog[open]')].flatMap(read);
}, OF_THE_VISIT);
