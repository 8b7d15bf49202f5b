export default {
  menu: { changeStatus: 'Mudar o seu status', pause: 'Pausar os avisos', resume: 'Retomar os avisos' },
  tabs: { profile: 'Perfil', notifications: 'Avisos', appearance: 'Aparência', security: 'Segurança' },
  thisDevice: 'Este aparelho',
  theme: 'Tema',
  themes: { system: 'Do sistema', light: 'Claro', dark: 'Escuro' },
  password: { title: 'Senha', action: 'Trocar', label: 'Trocar a senha' },
  factorHint: 'Entrar passa a pedir também um código do seu celular.',
  devices: { title: 'Sair em todos os aparelhos', hint: 'Os tokens continuam valendo.', action: 'Sair', label: 'Sair em todos os aparelhos' },
  tokens: { title: 'Tokens e bots', hint: 'Para o terminal e para programas.', action: 'Gerenciar', label: 'Gerenciar tokens e bots' },
  data: { title: 'Seus dados', hint: 'Seu perfil, mensagens e arquivos, em um zip.', action: 'Baixar', label: 'Baixar meus dados' },
};
