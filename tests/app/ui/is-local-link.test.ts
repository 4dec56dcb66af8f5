import { expect, test } from 'vitest';
import { isLocalLink } from '../../../src/app/ui/is-local-link.js';

test.each([
  'file:///C:/raft/raftarium.html#run=a',
  'http://localhost:5173/',
  'http://raft.localhost/',
  'http://127.0.1.1/raft/',
  'http://0.0.0.0:8000/',
  'http://[::1]:8000/',
  'http://[::]:8000/',
])('recognizes %s as a local link', (link) => {
  expect(isLocalLink(link)).toBe(true);
});

test.each([
  '',
  'https://example.org/localhost/',
  'https://localhost.example.org/',
  'https://127.0.0.1.example.org/',
  'http://192.0.2.1:5173/',
])('does not treat "%s" as a local link', (link) => {
  expect(isLocalLink(link)).toBe(false);
});
