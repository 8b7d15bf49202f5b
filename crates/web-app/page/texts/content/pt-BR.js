export default {
  copyCode: 'Copiar o código',
  copySource: 'Copiar o texto',
  notCopied: 'O navegador não deixa a página copiar. Selecione o texto e copie por conta própria.',
  unfold: 'Mostrar mais',
  fold: 'Mostrar menos',
  done: 'Feito',
  notDone: 'A fazer',
};
