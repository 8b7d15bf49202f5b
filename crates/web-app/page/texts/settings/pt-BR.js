export default {
  menu: { changeStatus: 'Alterar seu status', pause: 'Pausar notificações', resume: 'Retomar notificações' },
  tabs: { profile: 'Perfil', notifications: 'Notificações', appearance: 'Aparência', security: 'Segurança', usage: 'Uso' },
  thisDevice: 'Este aparelho',
  theme: 'Tema',
  themes: { system: 'Do sistema', light: 'Claro', dark: 'Escuro' },
  rows: 'Linhas das mensagens',
  densities: { comfortable: 'Confortáveis', compact: 'Compactas' },
  password: { title: 'Senha', action: 'Alterar', label: 'Alterar a senha' },
  factorHint: 'Pede também um código do seu celular ao entrar.',
  devices: { title: 'Sair em todos os aparelhos', hint: 'Seus tokens também terminam, a menos que você os mantenha.', action: 'Sair', label: 'Sair em todos os aparelhos' },
  tokens: { title: 'Tokens e bots', hint: 'Para o terminal e para programas.', action: 'Gerenciar', label: 'Gerenciar tokens e bots' },
  data: { title: 'Seus dados', hint: 'Seu perfil, mensagens e arquivos, em um zip.', action: 'Baixar', label: 'Baixar meus dados' },
};
