/** Controls that break nodes, links and timers. */
export const enFaults = {
  gone: 'Select a server or a message.',
  breakIt: {
    links: 'Links',
    cut: 'Cut a link',
    partition: 'Partition',
    healAll: 'Heal all',
    nothingCut: 'No link is cut.',
    noLinks: 'A single server has no links.',
    timers: 'Election timers',
    meet: 'Expire all at once',
    meetNote: 'They all run out together, which can split the vote.',
    spread: 'Expire one at a time',
    spreadNote: 'They run out one after another.',
    noTimers: 'No election timer is running.',
    randomFaults: 'Random faults',
    strengths: { off: 'Off', light: 'Light', rough: 'Rough', storm: 'Storm' },
    randomFaultsNote:
      'The run’s seed determines the faults. “Off” stops them, heals all links and restarts any crashed servers.',
    hand: 'By hand',
    choose: 'Choose each event',
    handNote: 'Time stops, and you choose what happens next.',
  },

  stream: {
    title: 'Automatic requests',
    rhythm: 'SET x = 1, 2, 3 …',
    off: 'off',
    every: (ms: number) => `every ${ms} ms`,
    to: 'To',
    note: 'A client sends SET x = 1, SET x = 2 and so on.',
    leader: 'the leader',
  },

  node: {
    wipe: 'Wipe its disk',
    wipeNote: 'It crashes and loses its disk. Raft is not designed to survive that.',
    beat: 'Heartbeat now',
    beatNote: 'Send a heartbeat without waiting for the timer.',
    askAgain: 'Ask again now',
    askAgainNote: 'Resend the request to every server that has not replied.',
    clock: 'Clock speed',
    rate: (rate: number) => `${RATES[rate] ?? rate}×`,
    clockAt: (rate: number) => `clock ${RATES[rate] ?? rate}×`,
    clockNote: 'Applies to timers set from now on.',
  },

  link: {
    title: (a: string, b: string) => `Link ${a} – ${b}`,
    open: 'It carries messages both ways.',
    cut: 'It is cut both ways: every message on it is lost.',
    oneWay: (from: string, to: string) => `Cut one way: messages from ${from} to ${to} are lost.`,
    label: (a: string, b: string, state: string) => `Link ${a} – ${b}: ${state}`,
    states: {
      open: 'open',
      cut: 'cut',
      oneWay: (from: string, to: string) => `cut from ${from} to ${to}`,
    },
    links: 'Links',
    cutOne: 'Cut this way',
    healOne: 'Heal this way',
    latency: 'Latency',
    loss: 'Loss',
    like: (range: string, percent: number) => `Same as the network: ${range}, ${percent}% loss.`,
    own: 'Set custom values',
    useDefaults: 'Use the network’s values',
    quality: (range: string, percent: number) =>
      percent === 0 ? range : `${range}, ${percent}% loss`,
  },

  tool: {
    cut: 'Press a link, or the servers at its two ends, to cut or heal it.',
    partition: 'Press a server to move it to the other group.',
    done: 'Done',
    split: 'Split',
    oneGroup: 'All servers are in one group.',
    cancel: 'Cancel',
    inGroup: (id: string, group: number) => `${id} is in group ${group}.`,
    groups: (all: readonly (readonly string[])[]) => all.map((ids) => ids.join(', ')).join(' | '),
  },

  hand: {
    title: 'By hand',
    note: 'Time has stopped. Choose what happens next, here or in the diagram.',
    leave: 'Leave',
    messages: 'Messages in flight',
    noMessages: 'No messages in flight.',
    deliver: 'Deliver',
    drop: 'Drop',
    deliverThis: (message: string) => `Deliver: ${message}`,
    dropThis: (message: string) => `Drop: ${message}`,
    timers: 'Timers',
    noTimers: 'No timer is running: restart or thaw a server.',
    runOut: 'Expire',
    kinds: {
      election: 'election timeout',
      heartbeat: 'heartbeat timer',
      retry: 'next request for votes',
    },
    runOutThis: (node: string, kind: string) => `Expire now: ${node}, ${kind}`,
    left: (ms: number) => `${ms} ms left`,
  },
};

const RATES: Readonly<Record<number, string>> = { 0.25: '¼', 0.5: '½' };

export type FaultWords = typeof enFaults;
