import { expect, it } from 'vitest';
import type { Preferences } from '../../../src/app/store/state/preferences.js';
import { formatIframeCode } from '../../../src/app/urls/iframe-code.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

it('The iframe code links to the same run with the current language and theme, and escapes the title', () => {
  const preferences = { language: 'zh', theme: 'dark' } as Preferences;
  const code = formatIframeCode(
    'https://example.org/raft/#run=a-b_c',
    'Raft: "live" <here>',
    preferences,
  );
  const { src = '', title } = Object.fromEntries(
    Array.from(code.matchAll(/(\w+)="([^"]*)"/g), ([, name, value]) => [name, value]),
  );
  expect(src.replaceAll('&amp;', '&')).toBe(
    'https://example.org/raft/?lang=zh&theme=dark#run=a-b_c',
  );
  expect(title).toBe('Raft: &quot;live&quot; &lt;here>');
});

it('The iframe code keeps the URL of a remote lesson', () => {
  const code = formatIframeCode(
    'https://raftarium.example/?lesson=own.json',
    'Raft',
    returningVisitorPreferences,
  );
  expect(code).toContain('?lesson=own.json&amp;lang=');
});
