/** Help and its legend. */
export const enHelp = {
  help: {
    title: 'How to read this page',
    intro:
      'The servers S1, S2, … run the Raft algorithm in your browser and talk over a simulated HTTP network.',
    covers:
      'By default, the servers follow Figure 2 of the Raft paper: elections, log replication and safety (§5). In Setup, you can add fast log repair (§5.3), membership changes (§6) and snapshots (§7). You can also add no-op entries, client sessions and reads that skip the log (all §8). Pre-vote, CheckQuorum, leadership transfer and learners come from Ongaro’s thesis.',
    realSystems:
      'Real systems differ in places. Here, a server uses a configuration as soon as it stores the entry, and can vote for a candidate outside its configuration. etcd waits until the entry is applied, and hashicorp/raft denies its vote to non-members.',
    sources: 'The paper and its extensions',
    colours: 'Colours and shapes',
    principles: [
      ['Colour', 'shows the term. Only red and yellow mean something else.'],
      ['Shape', 'shows a server’s role or a message’s type.'],
      ['Solid', 'outlines mark what a server knows is final. Dashed ones mark what may change.'],
      ['Red', 'marks a rejection, a lost message or a crash.'],
      ['Yellow', 'highlights the latest event, its causes or your selection.'],
    ] as readonly (readonly [string, string])[],
    touch: 'Touch',
    touchList: [
      ['Tap a server, link or message', 'see its actions and details'],
      ['Drag the timeline', 'move through the run'],
      ['Pinch in Space-time', 'zoom in and out'],
      ['Go back in the browser', 'the same as Exit'],
    ] as readonly (readonly [string, string])[],
    keys: 'Keyboard',
    keysNote: 'Shortcuts with letters, digits and symbols',
    keyList: [
      ['Space', 'play or pause'],
      ['← →', 'step back or forward; in a presented class, go to the previous or next stop'],
      ['PageUp PageDown', 'step with a clicker; in a scenario, go to the previous or next stop'],
      ['Shift PageDown', 'skip to the next item in a class plan; with PageUp, the previous one'],
      ['B .', 'black screen until you press a key'],
      ['Shift ← →', 'move 10 ms back or forward'],
      ['E', 'next election; with Shift, the previous one'],
      ['C', 'next commit; with Shift, the previous one'],
      ['A', 'your next action; with Shift, the previous one'],
      ['Ctrl Z', 'undo your last action; ⌘ Z on a Mac'],
      ['Ctrl Shift Z', 'redo the action'],
      ['Home End', 'go to the start or end of the run'],
      ['Q', 'switch “Skip quiet periods” on or off'],
      ['[ ]', 'zoom the timeline out or in'],
      ['W', 'show why this happened; press again for earlier causes, or add Shift to return'],
      ['V', 'switch between Cluster and Space-time'],
      ['− +', 'play slower or faster'],
      ['1–9', 'select a server'],
      ['R', 'send a request, as Send does'],
      ['K', 'crash the selected server'],
      ['U', 'restart the selected server'],
      ['T', 'time out the selected server now'],
      ['F', 'freeze or thaw the selected server'],
      ['X', 'cut or heal the selected link'],
      ['D L S N', 'drop, delay, duplicate, deliver the selected message'],
      ['G', 'predict: before each decision, say what will happen'],
      ['H', 'stop time and choose each event yourself'],
      ['I', 'switch between the Inspect and Story tabs'],
      ['P', 'enter or leave presenter mode'],
      ['M', 'open “Break it”'],
      ['Shift N', 'start a new run with another random seed'],
      ['Tab', 'move through controls, servers, messages and log cells'],
      ['↑ ↓', 'move between network links'],
      ['Esc', 'close a menu, clear the selection or leave the screen; presenter mode stays on'],
      ['?', 'open this help'],
    ] as readonly (readonly [string, string])[],
    licences: 'Licences of Raftarium, its fonts and its packages',
    paper:
      'Rule numbers refer to Figure 2 of the extended Raft paper (Ongaro and Ousterhout, 2014).',
  },

  legend: {
    capabilities: {
      title: 'What this cluster adds to Figure 2',
      noOp: 'No-op: an entry with no command, appended by a new leader. Raft paper §8',
      preVote: 'Pre-vote, dashed: before starting a new term, a server asks who would vote for it.',
      crown:
        'The crown slowly empties while the leader waits for replies. It refills when a majority replies.',
      timeoutNow: 'TimeoutNow: the leader tells its successor to start an election now.',
      snapshot:
        'Snapshot: replaces the first entries of a log with the values that they produced. Raft paper §7',
      install:
        'InstallSnapshot: for a follower that needs entries the leader no longer has. Raft paper §7',
      numbered: 'A request with its sequence number. A retry has the same number. Raft paper §8',
      skipped:
        'Hollow with a solid outline: a duplicate. It is in the log, but is not executed again. Raft paper §8',
      learner:
        'Learner, with a thin rim and no timer: it gets entries, but doesn’t count towards a majority.',
      outsider: 'Grey and dashed: a server that is not a member.',
      members: 'Double lines: an entry that changes the membership. Raft paper §6',
      majorities:
        'Joint consensus needs a majority of the old voters and a majority of the new. Raft paper §6',
    },
    annotations: {
      title: 'What just happened, and why',
      note: 'Playback pauses briefly to highlight each decision. Rays mark a timeout, a tally counts votes, and a crown falls when a leader steps down. A label beside the server’s log explains the decision. Pause to see the values that the server compared. Point at a name in the headline to highlight it in the diagrams.',
      items: {
        spot: 'Yellow: the server or entry that the event is about',
        compare:
          'A line joins two things that a server compared. A tick means accepted, and a cross means rejected.',
        check:
          'Frames: the entry that AppendEntries checks. Yellow marks the entries that the follower then stores.',
        count: 'Ticks on a line: the copies that were counted for a commit',
        hollow: 'Hollow ticks: these copies do not commit the entry',
        fill: 'An entry turns solid once its server knows that it is committed.',
        strike:
          'Crossed out: deleted. If there is no room, its replacement gets a red corner instead.',
      },
    },
    roles: {
      title: 'Roles',
      names: { frozen: 'Frozen', selected: 'Selected' },
      follower: 'pale disc, thin rim',
      candidate: 'pale disc, dashed rim',
      leader: 'solid disc, crown',
      down: 'grey, dotted rim, no timer',
      unreachable: 'grey: a real server that does not reply',
      frozen: 'two bars: it handles no message or timeout',
      selected: 'yellow halo',
    },
    timers: {
      title: 'Two timers',
      election:
        'Election timer: an arc that shrinks towards the top, and turns bold near its end. A full circle is the longest timeout. When the arc is gone, the server starts an election.',
      heartbeat: 'Heartbeat timer: ten beads count down to the leader’s next heartbeat.',
    },
    messages: {
      title: 'Messages',
      note: 'Vote messages are squares. AppendEntries messages appear as entries, circles or dots. Requests have solid trails, and replies have dotted trails. On a busy link, similar messages share one symbol, which shows their number.',
      vote: 'asks for a vote',
      granted: 'grants the vote',
      denied: 'denies the vote',
      heartbeat: 'heartbeat',
      heard: 'reply to a heartbeat',
      entry: 'one entry',
      entries: 'several entries, coloured by term',
      stored: 'stored',
      mismatch: 'rejected',
      forwarded: 'a client’s request, forwarded',
      lost: 'lost on the way',
      slow: 'the link is slow',
      lossy: 'the link loses messages',
      cut: 'the link is cut',
      oneWay: 'cut one way',
      sides: 'a partition: the servers on a band can reach each other',
    },
    ballots: {
      title: 'Ballots',
      note: 'A ballot beside a candidate shows the voter’s name, if there is room. Any other ballot shows the candidate’s name. When a candidate can no longer win, the empty places in its row are struck through.',
      pending: 'requested',
      granted: 'on its way',
      counted: 'counted',
      refused: 'denied',
    },
    clients: {
      title: 'Clients',
      note: 'Clients appear next to the server they contact. They have no colour, because they belong to no term. To see a client that has given up, select its server. Click a client to retry.',
      waits: 'is waiting',
      done: 'got its answer',
      stale: 'read a stale value',
      refused: 'was refused',
      gone: 'got no answer',
    },
    terms: {
      title: 'Terms',
      note: 'The terms cycle through eight colours. From term 9 on, entries also have a band at the top or the bottom, which changes with each cycle.',
    },
    log: {
      title: 'Log',
      note: 'Each row shows a server’s term, vote and log, and ends with its commitIndex. In an entry, t2 means term 2. If the commands do not fit, older entries show only their terms. An entry is pale and dashed until this server learns that it is committed, and is then solid. A crashed server’s row fades. Select the leader to see each follower’s matchIndex as a line and its nextIndex as a triangle. Each also appears when the text is about it. Click a collapsed part of a long log to expand it.',
    },
    laneEvents: {
      title: 'Events in Space-time',
      kinds: {
        election: 'starts an election',
        leader: 'becomes leader',
        'step-down': 'steps down',
        request: 'gets a client’s request',
        store: 'stores an entry',
        commit: 'commits entries',
        delete: 'deletes entries',
        crash: 'crashes',
        restart: 'restarts',
        refusal: 'refuses a vote, or rejects AppendEntries',
        defeat: 'a candidate cannot win, or a write is stuck or lost',
      },
      negativeReply: 'a reply that says no',
    },
    time: {
      title: 'Timeline and Space-time',
      band: { leaderless: 'no leader', election: 'an election', led: 'a term with a leader' },
      requests:
        'These marks above the timeline show when requests were sent. A write without an answer may still take effect.',
      note: 'In Space-time, each server has a lane. The lane’s colour shows the term, and its thickness shows the role.',
      fuse: 'The time left on an election timer. The line jumps up when the timer is reset.',
    },
  },
};

export type HelpWords = typeof enHelp;
