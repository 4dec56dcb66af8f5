/** The short form of a command in a log cell: `SET x = 5` becomes `x=5`. A new leader's empty entry is a no-op (§8). */
export function shortCommand(command: string): string {
  if (command === '') return 'no-op';
  if (command.startsWith('MEMBERS ')) return command.includes(' + ') ? 'old+new' : 'config';
  return command
    .replace(/^SET (\S+) = (\S+)$/, '$1=$2')
    .replace(/^ADD (\S+) (\S+)$/, '$1+=$2')
    .replace(/^GET (\S+)$/, 'get $1')
    .replace(/^DEL (\S+)$/, 'del $1');
}

/** The same inside a sentence. A command in plain words, such as etcd's “S2 leaves”, needs quotation marks. */
export function commandInSentence(command: string): string {
  const short = shortCommand(command);
  return short === command && /^[^=]+ /.test(command) ? `“${command}”` : short;
}

/** A compact range of ms for the top bar. Long times are in seconds with one decimal. */
export function formatDurationRange(min: number, max: number): string {
  const inSeconds = min >= 1000 && max >= 10_000;
  const [from, to] = [min, max].map((ms) => (inSeconds ? Math.round(ms / 100) / 10 : ms));
  return `${from === to ? from : `${from}–${to}`} ${inSeconds ? 's' : 'ms'}`;
}

/** `SET x = 5` becomes `x = 5`. */
export function withoutSetKeyword(command: string): string {
  return command.replace(/^SET /, '');
}
