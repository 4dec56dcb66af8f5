/** The dialog, bar and notices for real nodes. */
export const enLiveCluster = {
  sheet: {
    intro:
      'The servers can also run as real processes, using the same code and talking over HTTP. Run “raftarium cluster” (in a clone, “npm run cluster”) to start three of them, then open the link it prints to watch them here.',
    label: 'Addresses',
    note: 'One address is enough: each server knows the others.',
    asks: 'These addresses come from a link and are not on this computer. The page connects to them only if you click “Connect”.',
    attach: 'Connect',
    looking: 'Looking for the servers …',
    permission:
      'Your browser may now ask whether this page can access your device or local network. Choose “Allow” to connect.',
  },
  problems: {
    'no-address': 'Enter the address of a server, such as 127.0.0.1:7001.',
    'bad-address': (text: string) =>
      `“${text}” is not an address. Enter a host and port, such as 127.0.0.1:7001.`,
    'too-many': (most: number) => `At most ${most} servers can be shown.`,
    'nobody-answers': (origin: string) =>
      `No reply. Are the servers running, and do they allow this page (--cors ${origin})?`,
    'mixed-content': (origin: string) =>
      `No reply. Are the servers running, and do they allow this page (--cors ${origin})? Some browsers, such as Safari, block calls from https to http. In that case, open Raftarium from localhost.`,
    'opened-as-file':
      'This page was opened as a file, so it cannot connect to servers. Run “raftarium” (in a clone, “npm start”) and open the address that it prints.',
    'not-allowed':
      'Your browser is blocking this page from reaching the servers. Click the icon to the left of the page’s address, allow access to your device and local network, then try again.',
    'no-node': (address: string) => `The server at ${address} is not a Raft server.`,
    'same-node': (id: string, a: string, b: string) => `${a} and ${b} both claim to be ${id}.`,
    stranger: (address: string) => `The other servers do not recognise ${address}.`,
  },
  bar: {
    etcd: (version: string) => `A real etcd ${version}`,
    live: 'Live',
    follow: 'Back to the present',
  },
  etcd: {
    title: (version: string) => `This is a real etcd ${version}`,
    intro:
      'Its members run on this computer, unmodified. The page reads the messages between them, and their logs on disk.',
    unsure:
      'etcd does not reveal its exact election timeouts, so the page shows when each timer could expire, as a range.',
    again: 'Play the same faults in the simulation',
    againTitle: 'The same faults, simulated',
    againNote: 'The simulation opens in a new tab, and this one stays connected.',
    againWatch: (leaders: string) =>
      `These simulated servers use etcd’s timer settings. After their first election, they get the same requests and faults as the real etcd, at the same intervals. ${leaders}`,
    sameLeaders:
      'Where needed, an election timer expires early, so that the same server leads in both runs when each fault occurs.',
    otherLeader: (id: string, ms: string) =>
      `When the fault occurred at ${ms} ms, ${id} was the leader of the real etcd cluster. In the simulation it is not, so the runs diverge there.`,
    write: 'Write with etcdctl',
    copy: 'Copy',
    copied: 'Copied. Paste it into a terminal, and watch the entry appear in all logs.',
    writeNote:
      'Anything written with etcdctl appears here too. etcd also writes entries of its own, such as “S1 joins” and “S1 is ready”.',
    add: 'Add a member',
    addNote:
      'The new member is started for you. “member promote” and “member remove” work too. In etcd, a change takes effect once its entry is applied. In the paper, it takes effect as soon as the entry is stored.',
    snapshots: 'Snapshots',
    snapshotsNote:
      'To see snapshots, pass --snapshot-count 10 at startup. After a snapshot, a member still keeps up to 5,000 of the old entries until it restarts. So a lagging follower often gets entries instead of InstallSnapshot.',
  },
  inferred: {
    label: 'Inferred',
    title: 'The page sees only your servers’ messages',
    seen: 'Your servers run on this computer, unmodified. Their messages pass through a proxy, which shows them here.',
    assumed:
      'Roles, terms, votes, logs, values and the reasons for each step are inferred. Where no message shows something, the page assumes that the server follows Figure 2. An entry appears once a message contains it, and “?” stands for an entry that no message has contained. Timers are not shown.',
    notJudged:
      'These guesses can be wrong, so the page does not say whether your servers are correct. To test them, run “raftarium check”.',
  },
  share: {
    notSaved: 'This run cannot be saved, because the servers’ state is only inferred.',
    link: 'Link to these servers',
    note: 'Anyone who can reach these addresses sees the same servers.',
    save: 'Save this run',
    saveNote: 'Anyone can load the file into this page; the servers aren’t needed.',
    dropped: (count: number, until: Date) =>
      `This run is too long for one file. The file omits the first ${count === 1 ? 'event' : `${count.toLocaleString('en')} events`}, which the page received up to ${until.toLocaleString('en', { dateStyle: 'medium', timeStyle: 'medium' })}.`,
  },
  notices: {
    title: 'Not possible',
    dismiss: 'Dismiss',
    'in-the-past':
      'You are looking at the past, and real processes can’t be rewound. Click “Live” to make changes.',
    'no-undo': 'Real processes can’t be rewound, so Undo only works in the simulation.',
    'only-simulated':
      'This doesn’t work with real processes. Click “Exit” to return to the simulation.',
    'no-leader':
      'There is no known leader to send this to. Choose a server, or wait for the election.',
    'no-restart': (id: string) =>
      `A web page cannot start a process. Restart ${id} in its terminal.`,
    'no-faults': (id: string) => `${id} was started without --allow-faults.`,
    refused: (id: string) => `${id} rejected the request, so nothing was changed.`,
    unfinished: (id: string) =>
      `${id} did not complete the action in time. It may still take effect.`,
    interrupted: (id: string) =>
      `${id} did not confirm the action, so it may or may not have taken effect.`,
    'capability-off': 'These servers were started without that capability (--capabilities).',
    'no-tab':
      'Your browser did not open a new tab. Allow pop-ups and storage for this page, then try again.',
    mixed: (a: string, b: string) =>
      `${a} and ${b} run with different capabilities. Start all servers with the same --capabilities.`,
    incomplete: 'The page may be missing some of your servers’ steps.',
    'no-answer': (id: string) => `${id} cannot be reached, so nothing was done.`,
  },
};

export type LiveClusterWords = typeof enLiveCluster;
