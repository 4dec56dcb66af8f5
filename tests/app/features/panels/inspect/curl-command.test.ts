import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { formatCurlCommand } from '../../../../../src/app/features/panels/inspect/curl-command.js';

it.each([
  ['S2', "SET x = it's"],
  ["S2; echo '$(echo a)'", 'SET x = $(echo b) `echo c`\u009B'],
  ['\u001B[2J\nS2', 'GET x'],
])('The curl command for a request to %j is safely quoted and sends %j', (to, command) => {
  const line = formatCurlCommand({ to, path: '/request', request: { command } });
  // The shell shows the words that it would pass to curl.
  const words = execFileSync('sh', ['-c', line.replace('curl', "printf '%s\\n'")], {
    encoding: 'utf8',
  });
  const [, , url, , , , body] = words.split('\n');
  expect(url).toBe(`http://${encodeURI(to)}/request`);
  expect(JSON.parse(body ?? '')).toEqual({ command });
  expect(line).not.toMatch(/\p{Cc}/u);
});
