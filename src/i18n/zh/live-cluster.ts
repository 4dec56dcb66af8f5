import type { LiveClusterWords } from '../en/live-cluster.js';

export const zhLiveCluster: LiveClusterWords = {
  sheet: {
    intro:
      '服务器也可以作为独立进程运行，代码不变，进程间通过 HTTP 通信。raftarium cluster（在克隆的仓库中是 npm run cluster）会启动三个进程，并输出一个链接。打开链接，就能在本页看到它们的运行情况。',
    label: '地址',
    note: '填一个地址就够了：每台服务器都知道其他服务器的地址。',
    asks: '这些地址来自你打开的链接，而且不是本机地址。你点击“连接”后，本页才会访问它们。',
    attach: '连接',
    looking: '正在寻找服务器……',
    permission:
      '浏览器可能会询问是否允许本页访问这台设备或本地网络。请选择“允许”，以便连接服务器。',
  },
  problems: {
    'no-address': '请输入一台服务器的地址，例如 127.0.0.1:7001。',
    'bad-address': (text) => `“${text}”不是有效地址。请输入主机和端口，例如 127.0.0.1:7001。`,
    'too-many': (most) => `服务器数超出上限，最多只能显示 ${most} 台。`,
    'nobody-answers': (origin) =>
      `这个地址没有应答。请确认服务器在运行，且允许本页访问（--cors ${origin}）。`,
    'mixed-content': (origin) =>
      `这个地址没有应答。请确认服务器在运行，且允许本页访问（--cors ${origin}）。Safari 等浏览器会阻止 https 页面访问 http 地址，这时请从 localhost 打开 Raftarium。`,
    'opened-as-file':
      '本页是作为文件打开的，无法连接服务器。请运行 raftarium（在克隆的仓库中是 npm start），再打开它输出的地址。',
    'not-allowed':
      '浏览器阻止了本页访问这些服务器。请点击网址左侧的图标，允许访问这台设备和本地网络，然后重试。',
    'no-node': (address) => `${address} 有应答，但不是 Raft 服务器。`,
    'same-node': (id, a, b) => `${a} 和 ${b} 都说自己是 ${id}。`,
    stranger: (address) => `其他服务器不认识 ${address}。`,
  },
  bar: {
    etcd: (version: string) => `真实的 etcd ${version}`,
    live: '实时',
    follow: '回到此刻',
  },
  etcd: {
    title: (version: string) => `这是真实的 etcd ${version}`,
    intro:
      '各成员都在这台电脑上运行，用的是未经修改的 etcd。页面读取的是成员之间的消息，以及它们磁盘上的日志。',
    unsure: 'etcd 不对外提供确切的选举超时，所以页面显示的是每个计时器可能到期的时间范围。',
    again: '在模拟中重放同样的故障',
    againTitle: '模拟同样的故障',
    againNote: '模拟会在新标签页中打开，本页保持连接。',
    againWatch: (leaders) =>
      `这些模拟服务器使用 etcd 的计时器设置。第一次选举之后，真实 etcd 遇到的请求和故障会按原来的间隔重放。${leaders}`,
    sameLeaders:
      '模拟中的选举计时器有时会提前到期，好让每次发生故障时，两边的领导者是同一台服务器。',
    otherLeader: (id, ms) =>
      `故障发生在 ${ms} 毫秒时，当时真实 etcd 集群的领导者是 ${id}，模拟中却不是，所以两边的过程从此不同。`,
    write: '用 etcdctl 写入',
    copy: '复制',
    copied: '已复制。粘贴到终端里运行，新条目就会出现在所有日志中。',
    writeNote:
      '用 etcdctl 写入的内容也会显示在这里。etcd 自己也会写入条目，例如“S1 joins”和“S1 is ready”。',
    add: '添加成员',
    addNote:
      '新成员会自动启动。也可以使用“member promote”和“member remove”。在 etcd 中，成员变更在条目应用之后才生效；在论文中，条目一写入日志，变更就生效。',
    snapshots: '快照',
    snapshotsNote:
      '启动时加上 --snapshot-count 10 就能看到快照。生成快照后，成员在重启前仍保留最多 5000 个旧条目。所以落后的跟随者往往收到这些条目，而不是 InstallSnapshot。',
  },
  inferred: {
    label: '推断',
    title: '页面只能看到服务器之间的消息',
    seen: '你的服务器在这台电脑上运行，代码未经修改。它们的消息经过一个代理，再显示在这里。',
    assumed:
      '角色、任期、投票、日志、数据以及每一步的原因都是推断出来的。消息里看不出的部分，页面假定服务器遵循图 2。条目出现在消息中之后才会显示，“?”表示还没有在任何消息中出现过的条目。页面不显示计时器。',
    notJudged:
      '推断可能有误，所以页面不判断你的服务器是否正确。要测试它们，请运行 raftarium check。',
  },
  share: {
    notSaved: '服务器的状态只是推断出来的，所以这次运行不能保存。',
    link: '这些服务器的链接',
    note: '能访问这些地址的人，都能通过链接看到这些服务器。',
    save: '保存这次运行',
    saveNote: '任何人都可以在本页面打开这个文件，不需要连接服务器。',
    dropped: (count, until) =>
      `这次运行太长，一个文件存不下。文件不含最早的 ${count.toLocaleString('en')} 个事件，也就是页面在 ${until.toLocaleString('zh', { dateStyle: 'short', timeStyle: 'medium' })} 及之前收到的事件。`,
  },
  notices: {
    title: '未执行',
    dismiss: '知道了',
    'in-the-past': '真实进程的历史只能回看，不能改变。请先按“实时”回到最新状态，再操作。',
    'no-undo': '真实进程无法回到过去，所以只有在模拟中才能撤销。',
    'only-simulated': '这个操作只能在模拟中进行。点击“退出”即可回到模拟。',
    'no-leader': '还不知道领导者是谁。请选择一台服务器，或等待选举结束。',
    'no-restart': (id) => `网页不能启动进程：请在终端里重新启动 ${id}。`,
    'no-faults': (id) => `${id} 启动时没有加 --allow-faults。`,
    refused: (id: string) => `${id} 拒绝了这个操作，没有任何改动。`,
    unfinished: (id: string) => `${id} 没有按时完成这个操作，但操作仍可能生效。`,
    interrupted: (id) => `${id} 没有确认这个操作，无法确定它是否已经生效。`,
    'capability-off': '这些服务器启动时没有启用这项扩展（--capabilities）。',
    'no-tab': '浏览器没有打开新标签页。请允许本页弹出窗口和使用存储，然后重试。',
    mixed: (a: string, b: string) =>
      `${a} 和 ${b} 启用的扩展不同。请用相同的 --capabilities 启动所有服务器。`,
    incomplete: '页面可能漏掉了你的服务器的一些步骤。',
    'no-answer': (id) => `无法连接 ${id}，操作没有执行。`,
  },
};
