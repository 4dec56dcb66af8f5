import { formatMs } from '../format-ms.js';

/** Controls that break nodes, links and timers. */
export const enFaultControls = {
  gone: 'Select a server or a message.',
  more: {
    leaderSnapshot: 'Take a snapshot on the leader',
    startOver: 'Start over',
    stream: 'Automatic requests',
    streamNote: 'A client sends SET x = 1, SET x = 2 and so on.',
    every: (ms: number) => `every ${formatMs(ms)} ms`,
    randomFaults: 'Random faults',
    strengths: { off: 'off', light: 'light', rough: 'rough', storm: 'storm' },
    randomFaultsNote:
      'The run’s seed determines the faults. “Off” stops them, heals all links and restarts any crashed servers.',
  },

  menu: {
    of: (name: string) => `Actions for ${name}`,
    message: 'Actions for this message',
    clients: 'Actions for these clients',
    /** The parts of the menus' titles. */
    request: 'Request',
    reply: 'Reply',
    client: 'client',
    clientsOf: (node: string) => `Clients of ${node}`,
    latency: 'Latency each way',
    linkTo: 'Link to …',
  },

  /** The effects of the less obvious actions. */
  notes: {
    meet: 'All election timers run out together, which can split the vote.',
    leaderDecides:
      'The leader has no election timer, so its vote will pick a winner. For a split vote, crash it first.',
    spread: 'The election timers run out one after another.',
    wipe: 'The server crashes and loses its disk. Raft is not designed to survive that.',
    heartbeat: 'Send a heartbeat without waiting for the timer.',
    askAgain: 'Resend the request to every server that has not replied.',
  },

  node: {
    clock: 'Clock speed',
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
    latency: 'Latency',
    loss: 'Loss',
    useDefaults: 'Use the network’s values',
  },

  partition: {
    title: 'Choose a server to move it to another group.',
    start: 'Start the partition',
    oneGroup: 'All servers are still in one group.',
    groups: ([first = [], ...others]: readonly (readonly string[])[]) =>
      `This will cut ${first.join(', ')} off from ${others.map((ids) => ids.join(', ')).join(' and from ')}.`,
  },

  hand: {
    title: 'By hand',
    note: 'Time has stopped. Deliver a message, or time out a server.',
    messages: 'Messages in flight',
    noMessages: 'No messages in flight.',
    lostOnCutLinks: 'Messages on cut links are lost, so they are not listed.',
    entries: (first: number, last: number) =>
      first === last ? `entry ${last}` : `entries ${first}–${last}`,
    heartbeat: 'a heartbeat',
    sends: (subject: string) => `sends ${subject}`,
    confirms: (subject: string) => `confirms ${subject}`,
    rejects: (subject: string) => `rejects ${subject}`,
    inspect: 'Inspect this message without delivering it',
    deliver: 'Deliver',
    deliverAll: 'Deliver all',
    drop: 'Drop',
    deliverThis: (message: string) => `Deliver: ${message}`,
    dropThis: (message: string) => `Drop: ${message}`,
    timers: 'Timers',
    noTimers: 'No timer is running: restart or thaw a server.',
    runOut: 'Time out',
    kinds: {
      election: 'election timer',
      heartbeat: 'heartbeat timer',
      retry: 'next request for votes',
    },
    shortKinds: { heartbeat: 'heartbeat', retry: 'retry' },
    runOutThis: (node: string, kind: string) => `Time out: ${node}, ${kind}`,
    left: (ms: number) => `${formatMs(ms)} ms left`,
  },
};

export type FaultWords = typeof enFaultControls;
