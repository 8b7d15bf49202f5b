export default {
  title: 'Prévia do link',
  dismiss: 'Enviar sem esta prévia',
  remove: 'Remover a prévia',
  removeText: 'Ela será apagada para todos. A mensagem e o link ficam.',
};
