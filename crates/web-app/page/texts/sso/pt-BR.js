/** The keys are the gateway's causes of a failed login. @type {Record<string, string>} */
const failures = {
  not_configured: 'O login único não está configurado neste chat. Entre com uma senha.',
  foreign_origin: 'Um proxy na frente do chat altera o cabeçalho Host. Quem opera o chat precisa repassá-lo intacto, com a porta (docs/proxies.md).',
  rate_limited: 'Há logins demais vindos da sua rede. Espere um pouco e tente de novo.',
  provider_down: 'O provedor de login não responde. Tente de novo daqui a pouco. As senhas continuam valendo, se este chat as aceita.',
  provider_untrusted: 'O chat não confia no certificado do provedor de login. Quem opera o chat encontra os detalhes no log do gateway.',
  misconfigured: 'As configurações do chat e do provedor de login não combinam. Quem opera o chat encontra os detalhes no log do gateway.',
  refused: 'O login foi cancelado ou recusado no provedor. Tente de novo, ou peça acesso a quem o administra.',
  state_lost: 'Este login demorou demais, já foi usado ou começou em outro navegador. Tente de novo, com os cookies deste site permitidos.',
  clock: 'Os relógios do chat e do provedor de login diferem em mais de um minuto. Quem opera o chat precisa acertá-los.',
  not_in_group: 'Você não está no grupo que pode usar este chat. Peça a quem administra o provedor de login para adicionar você.',
  too_many_groups: 'Você está em tantos grupos que o provedor de login os omite. Peça a quem o administra para enviar só os grupos deste chat.',
  removed: 'O seu login corresponde a uma conta desativada ou apagada. Fale com um administrador deste chat, e avise se você nunca teve conta aqui.',
  connect_first: 'Parece que você já tem uma conta aqui. Entre uma vez com a senha dela para conectá-la, ou peça a um administrador que a conecte.',
  address_unverified: 'Uma conta daqui tem o seu e-mail, mas o provedor de login não verificou que ele é seu. Verifique-o lá, ou fale com um administrador deste chat.',
  ask_administrator: 'Talvez você já tenha uma conta aqui. Peça a um administrador deste chat que veja o seu login em Pessoas, e depois tente de novo.',
  login_suspended: 'Este login foi suspenso na recuperação de uma conta. Se ele é seu, peça a um administrador deste chat que o restabeleça.',
  unavailable: 'O chat não respondeu. Tente de novo em alguns segundos.',
  session_ended: 'Sua sessão terminou antes de a conta ser conectada. Entre com a sua senha e conecte de novo.',
  already_connected: 'Esse login já pertence a outra conta deste chat. Use aquela conta, ou peça a um administrador para manter só uma das duas.',
};

export default {
  failures,
  enter: (/** @type {string} */ label) => `Entrar com ${label}`,
  enterAndConnect: 'Entrar e conectar',
  or: 'ou com uma senha',
  title: 'Login único',
  connect: (/** @type {string} */ label) => `Conectar a ${label}`,
  connectHint: (/** @type {string} */ label) => `Depois você também poderá entrar nesta conta com ${label}.`,
  connected: (/** @type {string} */ label) => `Você pode entrar nesta conta com ${label}.`,
  confirm: {
    title: 'Este login é seu?',
    text: 'Quem tem este login poderá entrar na sua conta. Se não for o seu, cancele e saia antes do provedor.',
    action: 'Conectar',
  },
  justConnected: 'Sua conta agora está conectada ao provedor de login.',
};
