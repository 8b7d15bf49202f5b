/** What people type when they mean an emoji, in English and Portuguese. Among those that share a word, the earlier one is offered first. */
export const MEANINGS = new Map(`
👍 yes ok okay lgtm like agree good sure yep sim beleza blz certo concordo curtir joia bom positivo
✅ done yes ok lgtm check tick approved fixed resolved complete finished sim pronto aprovado resolvido concluído certo
❌ no nope wrong failed cancel rejected errado erro falhou cancelado
👎 no nope dislike disagree bad não discordo ruim
👌 ok okay perfect perfeito ótimo
🙏 thanks thank_you thx ty please grateful obrigada obg valeu vlw por_favor gratidão
😂 lol haha hahaha laugh funny lmao kk kkk kkkk rs rsrs risada rir engraçado
🤣 lol lmao laugh kkk gargalhada
❤️ love amor amei amo
😍 love beautiful amor adorei lindo
🎉 party congrats congratulations celebrate hooray yay festa comemorar viva eba
🥳 party celebrate aniversário
👏 applause well_done kudos congrats aplausos parabéns
🙌 hooray yay praise aleluia
👋 hi hello hey bye welcome olá tchau bem_vindo
👀 looking look watching seen review olhando vendo visto
🤝 deal agreed fechado acordo
🫡 on_it will_do salute deixa_comigo
💪 strong forte
🤞 luck good_luck hope sorte boa_sorte
😄 happy glad alegre
😅 phew oops ops
😎 cool nice massa
🤔 hmm think maybe dúvida talvez
🤷 idk dunno whatever não_sei tanto_faz
😮 wow surprised uau nossa surpreso
😱 omg scared medo
😢 sad sorry pena
😔 sorry sad desculpa desculpe
😕 confuso
😡 mad raiva
😴 tired sleep cansado dormindo
🤒 sick ill doente
🔥 lit hot awesome top
🚀 ship_it shipit launch deploy release lançamento
🚧 wip in_progress obras em_andamento
🚨 alert urgent incident alerta urgente incidente
⚠️ careful caution cuidado aviso
🛑 stop blocked pare bloqueado
⏳ wait waiting pending espera aguardando
💡 idea tip dica
➕ plus me_too mais eu_também
💰 money dinheiro
🏆 win winner troféu campeão
🎂 aniversário
🎁 present presente
🍻 cheers saúde brinde
🍽️ lunch dinner almoço jantar
🌴 vacation holiday ooo férias
🏠 home wfh casa
📅 meeting reunião calendário
📞 call ligação telefone
📝 note todo nota
🔒 secure cadeado
🐶 cachorro
🐱 gato
🇧🇷 brasil`.trim().split('\n').map((line) => line.split(' ')).map(([emoji, ...words]) => [emoji, words]));
