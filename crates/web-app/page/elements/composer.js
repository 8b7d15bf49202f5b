import { chooseFiles } from '../choose-files.js';
import { button, h, iconButton, isTouch, reconcile, redraw } from '../dom.js';
import { later } from '../later.js';
import { meetingService } from '../logic/call-room.js';
import { isSecret } from '../logic/commands.js';
import { draftOf } from '../logic/files/held.js';
import { MOST_FILES } from '../logic/files/uploads.js';
import { isolate } from '../logic/names.js';
import { isRoom, labelOf, takesPart } from '../logic/store.js';
import { t } from '../settings.js';
import { awayNote } from './away-note.js';
import { AssistantBar, statusLines } from './bot/assistant.js';
import { InteractionNotes } from './bot/interaction-notes.js';
import { pickShortcut } from './bot/shortcuts.js';
import { whyClosed } from './closed.js';
import { lastSeenFrom, pickReaction } from './commands/reaction.js';
import { EarlyEdit } from './early-edit.js';
import { keptText } from './kept.js';
import { MessageField } from './message-field.js';
import { isEqual } from './page.js';
import { DraftPreview } from './previews/draft.js';
import { confirmDraft } from './returned.js';
import { Scheduling } from './scheduled/composing.js';
import { send, startCall } from './sending.js';
import { SilencedNote } from './silenced.js';
import { isWithGuest } from './symbol.js';
import { forgetUncalled, UncalledNote } from './uncalled.js';
import { UploadList } from './upload-list.js';
import { View } from './view.js';
import { VoiceControl } from './voice.js';

/** What is below a timeline: the field for new messages, or why there is none. Each conversation and thread keeps its draft. */
export class Composer extends View {
  /** The messages above the field. Without them, `destination` must be set. @type {import('./timeline.js').ConversationTimeline | undefined} */
  timeline;
  /** @type {import('./sending.js').Destination} */
  // @ts-ignore: set by the time the element is built.
  destination;
  /** @type {MessageField} */
  // @ts-ignore: set when the element is built.
  #field;
  #kind = '';
  /** Why the conversation has ended. That can change, as when a removed person's account is deleted. */
  #why = '';
  #send = iconButton('send', t.composer.send, () => this.#field.submit(), { class: 'icon-button send' });
  #attach = iconButton('clip', t.files.attach, async () => this.attach(await chooseFiles({ multiple: true })), { name: 'attach' });
  #call = iconButton('video', t.writing.call, null, {
    name: 'call', title: t.writing.callHint,
    // A double click would split the team between two rooms.
    onclick: (/** @type {MouseEvent} */ { detail }) => {
      if (detail < 2) startCall(this.destination);
      if (!isTouch()) this.#field.textarea.focus();
    },
  });
  #poll = iconButton('poll', t.polls.create, () => later.startPoll({ ...this.destination, alsoToChannel: this.#alsoBox.checked }), { name: 'poll' });
  #shortcuts = iconButton('bolt', t.forms.shortcuts, () => pickShortcut(this.client), { name: 'shortcuts', 'aria-haspopup': 'dialog' });
  #scheduling = new Scheduling((timing) => this.#field.submit((text) => this.#submit(text, timing)));
  /** @type {DraftPreview | undefined} */
  #linkPreview;
  /** @type {EarlyEdit | undefined} */
  #early;
  /** @type {UploadList | undefined} */
  #uploads;
  /** @type {VoiceControl | undefined} */
  #voice;
  /** What `+:eyes:` reacts to. A message that arrives while it is typed is not meant. @type {import('./commands/reaction.js').Seen | undefined} */
  #seen;
  #typing = h('p', { class: 'typing' });
  #alsoBox = h('input', { type: 'checkbox', name: 'also_to_channel' });
  #alsoText = h('span', { class: 'name' });
  #also = h('label', { class: 'also-send' }, this.#alsoBox, this.#alsoText);
  #uncalled = new UncalledNote();
  #silenced = new SilencedNote();
  #interactions = new InteractionNotes();
  #edits = h('div');
  #listening = new AbortController();

  build() {
    const { client, timeline } = this;
    if (timeline) {
      const { conversation, feed } = timeline;
      this.destination = { client, conversation, feed, thread: feed.thread, sent: () => timeline.showNewest() };
    }
    const { conversation, thread } = this.destination;
    const draft = `draft:${this.#draft}`;
    const written = () => {
      const { value } = this.#field.textarea;
      client.drawer.set(draft, (!isSecret(value) && !this.#early?.isUntouched && value) || undefined);
      if (!value && !client.uploads.inDraft(this.#draft).length) client.identities.setOrigin(this.#draft);
      this.#enableSending();
      this.#linkPreview?.update();
      this.#seen = value.trimStart().startsWith('+') ? this.#seen ?? lastSeenFrom(this) : undefined;
      if (value && !value.startsWith('/')) client.presence.type(conversation, thread);
    };
    const submit = (/** @type {string} */ text) => this.#submit(text);
    this.#voice = new VoiceControl(this.destination, () => this.#field.textarea.focus());
    this.#field = new MessageField({
      client, conversation, thread, written, submit, hasCommands: true,
      press: (event) => this.#press(event),
      chooseFiles: () => this.#attach.click(),
      reactToLast: () => pickReaction(this),
      isEdit: () => !!this.#early?.write,
      attach: (text) => later.attachText(client, this.#draft, text),
    }, [this.#voice.button, this.#scheduling.button, this.#send], [this.#attach, ...(meetingService.template ? [this.#call] : []), this.#poll, this.#shortcuts]);
    this.#linkPreview = new DraftPreview(client, this.#draft, this.#field);
    this.#early = timeline && new EarlyEdit(timeline, this.#field);
    this.#uploads = new UploadList(client, () => client.uploads.inDraft(this.#draft), (upload) => {
      client.uploads.remove(upload);
      this.#field.clearError();
    });
    const load = () => {
      this.#field.textarea.value = client.drawer.get(draft) ?? '';
      this.#seen = undefined;
      this.#linkPreview?.update(true);
      this.#enableSending();
      this.#field.fit();
    };
    load();
    // Otherwise a text that was sent in another tab would still wait here.
    addEventListener('storage', ({ key }) => client.drawer.owns(key, draft) && load(), { signal: this.#listening.signal });
    client.addEventListener('draft', (event) => /** @type {CustomEvent} */ (event).detail === draft && load(), { signal: this.#listening.signal });
  }

  get #draft() {
    return draftOf(this.destination.conversation.id, this.destination.thread);
  }

  /** The field, if the user may write here. @returns {MessageField | undefined} */
  get field() {
    return this.#kind === 'field' ? this.#field : undefined;
  }

  /** Why files cannot be attached here, if so. @returns {string | undefined} */
  get whyNoFiles() {
    return this.#kind === 'field' ? undefined : t.files.nowhere;
  }

  /** @param {File[]} files */
  attach(files) {
    if (this.client.uploads.add(this.#draft, files)) this.client.notice((t) => t.files.tooMany(MOST_FILES));
    if (!isTouch()) this.#field.textarea.focus();
    this.#enableSending();
  }

  #enableSending() {
    this.#send.disabled = !this.#field.textarea.value.trim() && !this.client.uploads.inDraft(this.#draft).length;
    this.#scheduling.update(this.destination, !this.#send.disabled && !this.#early?.write);
    // The offer to send in the working hours says the same about the next message.
    const isShown = this.#isFrontmost && !this.#scheduling.isOffering;
    this.#silenced.update(this.client, this.destination.conversation, isShown, () => isTouch() || this.#field.textarea.focus());
  }

  /** Whether the notes about the user's last message belong here. An open thread takes them. */
  get #isFrontmost() {
    return !!this.timeline && this.destination.thread === this.client.store.panel?.thread;
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#listening.abort();
    this.#voice?.stop();
  }

  update() {
    const { client } = this;
    const { conversation, thread } = this.destination;
    const { textarea } = this.#field;
    const label = thread ? t.threads.placeholder : t.composer.placeholder(isolate(labelOf(conversation)));
    if (textarea.placeholder !== label) textarea.placeholder = textarea.ariaLabel = label;
    const typists = client.presence.typing(conversation, thread).map((user) => client.people.label(user));
    const typing = typists.length > 3 ? t.composer.severalTyping : typists.length > 0 && t.composer.typing(typists);
    redraw(this.#typing, [...statusLines(this.destination), typing].filter(Boolean).join(' · '));
    this.#shortcuts.hidden = !client.apps.shortcuts('global').length;
    this.#also.hidden = !!conversation.may && !client.may(conversation, 'post');
    if (this.#also.hidden) this.#alsoBox.checked = false;
    redraw(this.#alsoText, isRoom(conversation) ? t.activity.threads.alsoTo(labelOf(conversation)) : t.activity.threads.alsoToConversation);
    this.#uncalled.update(client, conversation, this.#isFrontmost, () => isTouch() || textarea.focus());
    this.#interactions.update(this.destination, () => isTouch() || textarea.focus());
    this.#early?.update();
    this.#showEdits();
    this.#enableSending();

    const why = whyClosed(client, conversation);
    const kind = why ? 'ended' : this.#choose();
    if (kind === this.#kind && why === this.#why) return;
    [this.#kind, this.#why] = [kind, why];
    this.replaceChildren(this.#edits, this.#interactions.element, this.#uploads ?? '', ...this.#draw(kind));
    if (kind !== 'field') return this.#showDraft();
    this.#field.fit();
    // On a phone, the keyboard would cover the messages.
    if (!isTouch() && !document.activeElement?.closest('.editor')) this.#field.textarea.focus();
  }

  #choose() {
    const { conversation, feed, thread } = this.destination;
    const { joined, about, may, isArchived } = conversation;
    // Until the channel's details have arrived, it is unknown whether the user is a member.
    if (!joined && !about) return !feed ? 'outside' : feed.loaded === 'failed' ? 'nothing' : 'loading';
    if (isArchived) return this.client.may(conversation, 'unarchive') ? 'unarchive' : 'archived';
    if (!joined) return 'outside';
    if (feed?.thread && feed.loaded === 'failed') return 'nothing';
    const first = feed?.entries[0];
    if (feed?.thread && !feed.older && (first?.index !== feed.thread || first.deleted)) return 'closed';
    if (!may || this.client.may(conversation, 'post')) return 'field';
    if (takesPart(conversation)) return thread ? 'field' : 'announcements';
    return !conversation.isChannel && (this.client.guest || isWithGuest(this.client, conversation)) ? 'outOfReach' : 'readOnly';
  }

  /** @param {string} kind @returns {(HTMLElement | string)[]} */
  #draw(kind) {
    const { client } = this;
    const change = (/** @type {string} */ service) => () => client.attempt(client.change(service, this.destination.conversation.name));
    /** @param {string} text @param {HTMLElement} [action] */
    const note = (text, action) => [h('div', { class: 'outside' }, h('p', null, text), action)];
    switch (kind) {
      case 'field':
        return [awayNote(client, this.destination.conversation, this.#field.textarea), this.#scheduling.notes, this.#uncalled.element, this.#silenced.element,
          new AssistantBar(this.destination, this.#field.textarea),
          this.#linkPreview?.element ?? '', this.#voice?.element ?? '', this.#field.element, ...(this.destination.thread ? [this.#also] : []), this.#typing];
      case 'ended':
        return note(this.#why);
      case 'outside':
        return note(t.composer.notJoined, button(t.composer.join, change('join'), 'primary'));
      case 'unarchive':
        return note(t.composer.archived, button(t.manage.unarchive, change('unarchive')));
      case 'announcements':
        return note(t.team.announcements.note);
      case 'outOfReach':
        return note(t.errorText({ reason: 'guest_out_of_reach' }));
      case 'archived':
      case 'closed':
      case 'readOnly':
        return note(t.composer[kind]);
      default:
        return [];
    }
  }

  /** Keeps a text in sight that can no longer be sent. */
  #showDraft() {
    const { value } = this.#field.textarea;
    if (!value.trim() || this.#kind === 'loading') return;
    const draft = keptText(t.composer.kept, value, () => {
      this.#field.setText('');
      draft.remove();
      this.client.changed();
    });
    this.append(draft);
  }

  #showEdits() {
    const create = (/** @type {[number, string]} */ [index, text]) => keptText(t.timeline.editFailed, text, () => {
      this.timeline?.edits.set(index);
      this.client.changed();
    });
    reconcile(this.#edits, this.timeline?.strayEdits() ?? [], { key: ([index]) => String(index), isSame: isEqual, create });
  }

  /** @param {string} text @param {import('../logic/scheduled/recurrence.js').Timing} [timing] @returns {Promise<void>} */
  async #submit(text, timing) {
    if (this.#early?.write) return this.#early.save(text);
    const wasRecording = this.#voice?.isOn;
    this.#voice?.stop();
    // A caption waits until its recording can be heard.
    if (wasRecording) return;
    if (!text && !this.client.uploads.inDraft(this.#draft).length) return;
    const { textarea } = this.#field;
    const typed = textarea.value;
    if (!(await confirmDraft(this.client, this.destination.conversation, this.#draft))) return;
    forgetUncalled(this.destination.conversation);
    const seen = this.#seen ?? lastSeenFrom(this);
    if (await send({ ...this.destination, seen, alsoToChannel: this.#alsoBox.checked, ...timing, isWithoutPreview: this.#linkPreview?.isDismissed }, text)) {
      this.#alsoBox.checked = false;
      // The user may have typed on while a command waited for the chat.
      if (textarea.value.startsWith(typed)) this.#field.setText(textarea.value.slice(typed.length));
    }
    textarea.focus();
  }

  /** @param {KeyboardEvent} event */
  #press({ key, altKey, shiftKey }) {
    if (key === 'Escape' && this.#early?.write) {
      this.#early.end();
      return true;
    }
    if (key === 'Escape' && this.destination.close) {
      this.destination.close();
      return true;
    }
    if (!this.timeline || key !== 'ArrowUp' || altKey || this.#field.textarea.value) return false;
    // The last message may have been stored since it was drawn.
    this.timeline.update();
    if (shiftKey || !(this.#early?.begin() || this.timeline.editLast())) this.timeline.focusLast();
    return true;
  }
}

customElements.define('papo-composer', Composer);
