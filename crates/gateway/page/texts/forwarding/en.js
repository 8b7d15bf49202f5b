/** @type {typeof import('./pt-BR.js').default} */
export default {
  action: 'Forward',
  choose: 'Forward to',
  to: (place) => `Forward to ${place}`,
  comment: 'Add a comment, if you like',
  sent: (place) => `Forwarded to ${place}.`,
  closed: (place) => `You cannot write to ${place}. Choose another conversation.`,
  onlyPartners: 'This message is private. Only the people in its conversation will see it. To show it to others, copy its text.',
  onlyMembers: (channel) => `Only the members of ${channel} will see this message. To show it to others, copy its text.`,
  notGuests: (channel) => `Guests will see this message only if they are in ${channel}.`,
  mark: 'Forwarded',
  of: (author) => `Message from ${author}`,
  private: 'Private conversation',
  open: 'Go to the message',
  absent: 'This message was deleted, or you may not read it.',
};
