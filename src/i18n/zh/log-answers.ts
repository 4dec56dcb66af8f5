import type { LogAnswerPhrase } from '../describe/log-answers.js';
import { defineChineseTemplates } from './grammar.js';

export const zhLogAnswers = defineChineseTemplates<LogAnswerPhrase>()({
  'empty-log': '空日志',
  log: '日志 [{terms}]',
  'only-earlier': '{earlier}',
  'one-entry': '条目 {first}',
  entries: '条目 {first} 至 {last}',

  possible: '这些日志可能出现。',
  impossible: '这些日志不可能出现。',
  'impossible-if-shared': '如果所有服务器都存有相同的 {earlier}，这些日志就不可能出现。',
  'assumes-shared': '答案假定所有服务器都存有相同的 {earlier}。',
  'earlier-term': '{earlier} 的任期没有给出，这个过程取任期 {term}。',
  'probably-impossible': '在给定的 currentTerm 下，这些日志很可能无法出现。',
  'search-incomplete':
    '搜索没有找到得到这些日志的过程；但当六七台服务器的 currentTerm 不同时，搜索可能有遗漏。',
  tenures: '下面是一种过程，共 {count} 次选举。',
  'no-tenures': '每个集群开始时，日志都是空的。',
  'majority-not-safe':
    '{size} 台服务器里有 {copies} 台存有任期 {term} 的条目 {index}，但它仍可能丢失。',

  'terms-fall':
    '{server} 的条目 {index} 属于任期 {term}，前一个条目却属于任期 {previousTerm}。日志中的任期不会减小。',
  'log-matching':
    '{server} 和 {other} 都存有任期 {term} 的条目 {index}，在索引 {differsAt} 处却不同。按照日志匹配性质，之前的条目必须全部相同。',
  'different-commands':
    '{server} 和 {other} 都存有任期 {term} 的条目 {index}，命令却不同。一个任期只有一个领导者，它在每个索引上只创建一个条目。',
  'two-starts':
    '任期 {term} 在 {server} 的日志中从索引 {index} 开始，在 {other} 的日志中却从索引 {otherIndex} 开始。一个任期只有一个领导者，所以只能从一个索引开始。',
  'term-ahead': '{server} 存有任期 {term} 的条目，它的 currentTerm 却只有 {currentTerm}。',
  'leader-lacks':
    '{server} 存有任期 {term} 的条目 {index}，该任期的领导者 {other} 却没有。领导者不会删除自己的条目。',
  'leader-behind':
    '共 {size} 票，{leader} 当选需要 {needed} 票；但 {newer} 的日志较新，不可能投票给它。',
  'no-majority':
    '任期 {term} 的领导者当选时只有 {log}；共 {size} 票，它需要 {needed} 票。但当时必定已有 {count} 台服务器的日志比它新（{newer}），因为之后的领导者都不可能把这些条目发给它们。',
  'needs-later-term':
    '这些日志需要任期 {term} 或更高任期的领导者，但达到该任期的服务器没有过半数。',
  'sent-after-election':
    '任期 {term} 的领导者当选时只有 {log}；共 {size} 票，它需要 {needed} 票。所以比它新的日志（{newer}）中，至少有一份在那次选举之后才收到最后一个条目，而任期 {laterTerm} 之前的领导者都不可能发送它。',
  'entry-needs-votes':
    '{server} 存有任期 {term} 的条目，所以 {size} 台服务器里必定有 {needed} 台在该任期投过票。',
  'too-few-earlier-terms':
    '必须有领导者只复制旧条目而不留下自己的条目，但任期 {term} 之前未使用的任期不够这些领导者使用。',
  'too-few-terms':
    '必须有后来的领导者只复制旧条目而不留下自己的条目，但未使用的任期不够这些领导者使用。',
  'low-term': '必定有服务器在高于自己 currentTerm 的任期里投过票或收到过条目。',
  'low-term-with-leader':
    '这些日志本身可能出现，但在给定的 currentTerm 下，{leader} 不可能是它所在任期的领导者。',
  'pair-possible': '不考虑其他日志时，{server} 的日志可以与 {other} 的日志同时出现。',
  'pair-impossible': '{server} 的日志不可能与 {other} 的日志同时出现。',

  'tenure-won': '{leader} 得到 {voters} 的选票，在任期 {term} 当选。',
  appends: '它追加 {entries}。',
  'appends-nothing': '它不追加条目。',
  sends: '它把索引 {index} 及之前的条目发给 {followers}。',

  winners: '{winners} 可以赢得下一次选举。',
  'no-winner': '在宕机的服务器重启之前，没有服务器能当选。',
  wins: '{candidate} 可以当选：共 {size} 票，它能得到 {granted} 票。',
  loses: '{candidate} 无法当选：共 {size} 票，它只能得到 {granted} 票，当选需要 {needed} 票。',
  'must-reach-term': '{late} 必须先达到任期 {term}，因为投票者会拒绝任期比自己低的请求。',
  'votes-in-term': '这是任期 {term} 的投票结果。任期较低的候选人可能要超时多次，才能得到这些选票。',
  'vote-own-vote': '{candidate} 投自己一票。',
  'vote-later-term':
    '{voter} 投票给 {candidate}：{candidate} 的最后一个条目属于任期 {candidateTerm}，{voter} 的只属于任期 {voterTerm}。',
  'vote-longer-log':
    '{voter} 投票给 {candidate}：两份日志的最后任期都是 {voterTerm}，而 {candidate} 的更长（{candidateLength} 个条目对 {voterLength} 个）。',
  'vote-same-log': '{voter} 投票给 {candidate}：两份日志相同。',
  'vote-empty-voter': '{voter} 投票给 {candidate}：{voter} 的日志是空的。',
  'vote-earlier-voter': '{voter} 投票给 {candidate}：{voter} 只有 {earlier}。',
  'vote-earlier-candidate':
    '{voter} 拒绝 {candidate}：{candidate} 只有 {earlier}，{voter} 的日志更长。',
  'vote-earlier-term':
    '{voter} 拒绝 {candidate}：{voter} 的最后一个条目属于任期 {voterTerm}，{candidate} 的只属于任期 {candidateTerm}。',
  'vote-shorter-log':
    '{voter} 拒绝 {candidate}：两份日志的最后任期都是 {voterTerm}，而 {voter} 的更长（{voterLength} 个条目对 {candidateLength} 个）。',
  'vote-empty-candidate': '{voter} 拒绝 {candidate}：{candidate} 的日志是空的，{voter} 的不是。',
  'vote-voter-crashed': '{voter} 已宕机，不能投票。',
  'vote-candidate-crashed': '{candidate} 已宕机，不能发起选举。',

  safe: '任期 {term} 的 {entries} 是安全的。',
  'may-be-lost': '任期 {term} 的 {entries} 可能丢失。',
  'will-be-lost': '任期 {term} 的 {entries} 必将丢失。',
  'all-servers-have': '每台服务器都存有这部分日志，所以今后的当选者也都会有。',
  'all-winners-have':
    '无论是下一次还是以后的选举，只有 {leaders} 能凭现有的日志当选，而它们都存有这部分日志。',
  'holders-cannot-win':
    '这部分日志只出现在 {holders} 上。这样的日志始终比 {leaders} 的旧；共 {size} 票，它永远得不到 {needed} 票。',
  rival: '{rival} 没有这部分日志，却可以赢得下一次选举。',
  'later-rival': '{rival} 现在无法当选，但以后即使没有这部分日志也可能当选。',
  'may-be-committed': '可能已有领导者将其标记为已提交。',
  'on-no-majority': '存有它的服务器没有过半数，所以不可能有领导者已将其标记为已提交。',
  'late-majority':
    '不可能有领导者已将其标记为已提交：任期 {laterTerm} 的领导者没有它也当选了，可见它在任期 {term} 内没有复制到多数派，而它之后的条目也都没有提交。',
  'others-behind':
    '投票者先比较最后一个条目的任期，再比较日志长度。{others} 要先收到领导者发来的条目才可能当选；缺少安全条目的日志始终太旧，无法当选。',
  assumption: '这里假设没有在途的消息，已被取代的领导者不再行动，宕机的服务器都会重启。',

  'no-logs': '请输入每份日志的任期，例如 1 1 2 | 1 1 | 1 3。空日志写作 -。',
  'text-too-long': '这段文字太长，最多只能有 {maxTextLength} 个字符、{maxRows} 行。请只粘贴日志。',
  'too-many-servers': '共有 {count} 份日志，最多只能有 {maxServers} 份。',
  'in-line': '第 {line} 行：{cause}',
  'in-log': '{server} 的日志：{cause}',
  'too-many-entries': '共有 {count} 个条目，最多只能有 {maxEntries} 个。',
  'index-too-high':
    '这些日志从索引 {written} 开始，起始索引最大只能是 {maxFirstIndex}。请把每个索引都减去同一个数。',
  'no-log-column':
    '这段文字里没有日志，每台服务器只有索引之类的单个值。回答需要每个条目的任期，例如“S1: 1 1 2”。',
  'servers-as-columns': '这张表里每台服务器占一列。请改为每台服务器占一行，例如“S1: 1 1 2”。',
  'or-remark': '{advice}备注请用文字写在行尾，前面加 //。',
  'not-a-term': '无法理解“{written}”。任期请写成 1 到 {maxTerm} 的整数，例如“S1: 1 1 2”。',
  'no-terms':
    '“{written}”的条目没有任期，且与另一份日志不同。请为每个条目写上任期，例如“S1: 1(a) 2(b)”。',
  'terms-missing': '“{written}”缺少任期。请为每个条目写上任期，例如“S1: 1(E1) 2(E2)”。',
  'unclear-term-row':
    '如果“{written}”是各条目的任期，请删去这一行，并给每个条目写上任期，例如“S1: 1(a) 2(b)”。如果它是各服务器的当前任期，请把行首改为“currentTerm”。',
  'unclear-leader':
    '无法确定“{written}”是否表示当前的领导者。如果是，请只写“领导者”；否则请删除它。',
  'not-a-log':
    '无法把“{written}”读作日志或设置。如果其中有服务器的日志，请照其他日志的写法来写，例如“S1: 1 1 2”；否则请删除它。',
  hole: '“{written}”中有空位，所以没有读取。请写出每个条目的任期，直到最后一个，例如“1 1 2”。如果所有日志都从更大的索引开始，请删除空位，并加一行，如“index: 10 11 12”。',
  pairs:
    '“{written}”中似乎有成对的数字，但无法读取。请用同一种写法写所有条目，或只写任期，例如“S1: 1 1 2”。',
  'pair-order':
    '“{written}”中哪个数字是任期？请在文字中加上“(索引, 任期)”“(任期, 索引)”或“(任期, 命令)”来说明。',
  'pair-indexes': '这份日志的索引对不上。所有日志必须从同一个索引开始，并且连续递增。',
  'several-lists':
    '“{written}”应是一份日志，却含有代码或多个列表。请每台服务器写一行，只写名称和任期，例如“S1: 1 1 2”。',
  'after-terms':
    '“{written}”写在了条目之后。角色和当前任期请写在冒号之前，例如“S1 (领导者, 任期 4): 1 1 2”。',
  'other-columns':
    '无法理解“{written}”的各列。请删除表头，每台服务器写一行，只写名称和任期，例如“S1: 1 1 2”。其他信息请另起一行，例如“currentTerm: 4”“crashed: S2”。',
  'unclear-entries':
    '无法确定“{written}”中哪些数字是条目，哪些属于其他列。请给每份日志加上方括号，例如“[1 1 2]”，并在空单元格中写 -。',
  'number-beside-list':
    '“{written}”中有数字写在日志之外，无法确定它是不是条目。请注明它的含义，例如“S1 任期=3 日志=[1,1,2]”，或把它和其他条目写在一起。',
  'unclear-label':
    '无法根据“{written}”确定这台服务器现在的状态。请把它改成“领导者”“跟随者”或“宕机”，例如“S1 (领导者): 1 1 2”。',
  'no-name': '无法确定“{written}”属于哪台服务器。请在每份日志前写上名称和冒号，例如“S1: 1 1 2”。',
  'unknown-title': '无法识别列标题“{written}”。请把名称所在的列命名为“服务器”。',
  'log-as-number':
    '“{written}”中的日志可能是长度，也可能是任期。请把任期写在方括号里，例如“log=[1,1,3]”。',
  'bad-name':
    '请给每台服务器起不同的名称，最多 {maxNameLength} 个字符，例如用“S1”代替“{written}”。',
  'entries-as-objects':
    '无法读取“{written}”这样写成对象的条目。请只写各条目的任期，例如“S1: 1 1 2”。',
  'given-twice':
    '“{written}”出现了两次。每个名称和设置只写一次，例如“S1: 1 2 | S2: 1 | currentTerm: 4”。',
  'unclear-empty-log':
    '“{written}”中有空日志吗？空日志请写作 -，例如“S1: 1 2 | S2: -”；否则请删除空的部分。',
  'unclear-commands':
    '无法理解“{written}”中的命令。请给每个条目写一条命令，或全部不写，例如“S1: 1(add) 2(mov)”。',
  'bad-current-terms':
    '请为所有服务器给出同一个 currentTerm，或为每台各给一个，范围是 {count} 到 {maxTerm}，例如“currentTerm: 4”。',
  'unknown-server':
    '没有名为“{written}”的日志。请使用行首的名称，例如“S1: 1 2 | S2: 1 | leader: S1”。',
  'two-leaders': '只能把一台服务器标为领导者，例如“leader: S1”。',

  'read-as-digits': '{written} 按 {spaced} 读取。如果任期大于 9，请在每个任期后加逗号。',
  'read-as-one-term': '{written} 按一个条目读取。如果是多个条目，请用空格分隔。',
  'header-skipped': '从 {first} 开始计数的一行按索引读取。如果它是日志，请在行首加上服务器的名称。',
  'header-kept': '“{written}”按日志读取。如果它是索引，请在行首加上“index:”。',
  'crashed-as-log': '“{written}”按日志读取。如果它列出的是服务器，请在每个数字前加上 S。',
  'first-column-as-names': '每行的第一个数字按服务器编号读取。',
  'first-column-as-terms':
    '每行的第一个数字按任期读取。如果它是名称的一部分，请在它后面加上冒号。当前任期请另写作“currentTerm: 4”。',
  'named-by-order': '这里把第一份日志当作 S1，第二份当作 S2，依此类推。',
  'pairs-as-logs': '每对数字按一份含两个条目的日志读取，而不是最后的任期和索引。',
  'outer-empty-log': '行首或行尾的分隔符之外按一份空日志读取。',
  'margin-skipped': '已跳过日志前的横线或空单元格，每份日志都从条目 1 开始。',
  'empty-row-skipped': '已跳过空行。空日志请写作 -。',
  'columns-skipped': '已略去的列：{columns}。',
  'line-skipped': '“{written}”不是日志，已跳过。',
  'unread-line': '“{written}”',
  'unread-name': '“{written}”，它未必是投票服务器的名称',
  'unread-in-row': '{server} 所在行的“{written}”',
  'read-as-leader': '标有“{written}”的服务器已视为当前的领导者。',
  'read-as-crashed': '标有“{written}”的服务器已视为当前处于宕机状态。',
  'placeholder-skipped': '每份日志都以“{written}”开头，已将其视为索引 0 的占位符并跳过。',
  'term-assumed': '这些条目没有任期，因此全部按任期 1 处理。',
  'numbers-as-terms': '这些数字按任期读取。如果它们是索引，请改写成每个条目的任期。',
  'term-first': '每对数字中的第一个按任期读取。',
  'term-second': '每对数字中的第二个按任期读取。',
  'names-in-run': '在运行中，这些服务器按行的顺序称为 {servers}。',
  'indexes-in-run': '运行中的条目从 1 开始编号，所以你的条目 0 在运行中是条目 1。',
  'logs-added':
    '集群至少需要三台服务器。谁能当选、哪些条目安全，还取决于 {servers} 的日志，而你没有给出。',
});
