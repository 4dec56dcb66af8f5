import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { FIRST_TEST, SECOND_TEST, toRecording } from '../support/recording-lines.js';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { factPattern, words } from '../support/words.js';
import { expectNoAxeViolations } from './support/axe.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { expect, test } from './support/fixtures.js';

const SAMPLE = 'tests/external/judge/samples/always-truncates.ndjson';

/** Drops files on the page, or pastes text outside of fields. */
async function dropOrPaste(
  page: Page,
  by: 'drop' | 'paste',
  files: readonly (readonly [name: string, text: string])[],
): Promise<void> {
  await page.evaluate(
    ([how, namedTexts]) => {
      const transfer = new DataTransfer();
      for (const [name, text] of namedTexts) {
        if (how === 'drop') transfer.items.add(new File([text], name));
        else transfer.setData('text/plain', text);
      }
      const eventInit = { bubbles: true, cancelable: true };
      document.body.dispatchEvent(
        how === 'drop'
          ? new DragEvent('drop', { ...eventInit, dataTransfer: transfer })
          : new ClipboardEvent('paste', { ...eventInit, clipboardData: transfer }),
      );
    },
    [by, files] as const,
  );
}

/** The code that accepts files loads when the page is idle. */
async function openReadyForFiles(app: RaftariumPage): Promise<void> {
  await app.openPaused();
  await app.page.waitForLoadState('networkidle');
}

test('Incomplete recordings can be pasted or dropped', async ({ app, page }) => {
  await openReadyForFiles(app);

  await test.step('A pasted trace opens, and stays open when a dropped file is rejected', async () => {
    await dropOrPaste(page, 'paste', [['', '{"node":1,"ev":"start"}\n{"node":1,"ev":"timeo']]);
    await expect(app.panel).toContainText(textPattern(words.judge.torn(1, ANY_VALUE)));

    await dropOrPaste(page, 'drop', [['notes.txt', 'Remember the milk.']]);
    await expect(page.getByRole('alert')).toContainText(
      words.fileProblems.noTrace('notes.txt', words.fileProblems.unreadable.unknown),
    );
    await expect(app.panel).toContainText(textPattern(words.judge.torn(1, ANY_VALUE)));
    await page.getByRole('button', { name: words.fileProblems.dismiss }).click();
    await expect(page.getByRole('alert')).toHaveCount(0);
  });

  await test.step('An excerpt of a server’s log claims no majority or status', async () => {
    const text =
      '10:00:00 I | raft: aa became candidate at term 5\n10:00:00.1 aa received MsgVoteResp from bb at term 9';
    await dropOrPaste(page, 'drop', [['etcd.log', text]]);
    await expect(app.panel).toContainText(words.judge.excerpt);
    await page.keyboard.press('ArrowRight');
    await expect(app.headline).toContainText(factPattern('logged-candidate'));
    await expect(page.locator('.node.unreachable')).toContainText(words.page.stage.unlogged);
    await expect(page.getByText(/\d of \d/)).toHaveCount(0);
    await page.keyboard.press('ArrowRight');
    await expect(app.headline).toContainText(factPattern('logged-gets-vote'));
  });
});

test('A dropped trace shows its first wrong step, and what should have happened', async ({
  app,
  page,
}) => {
  await openReadyForFiles(app);
  await dropOrPaste(page, 'drop', [['run.ndjson', await readFile(SAMPLE, 'utf8')]]);

  const wrong = { kind: 'entries-lost', from: 1, to: 2 } as const;
  const [deletes = ''] = words.judge.findings[wrong.kind](wrong, 'S0', String).split('. ');
  const first = app.panel.getByRole('button', { name: /^S0 / }).first();
  await expect(first).toContainText(`${words.ruleNames['append-entries-3']}, §5.3`);
  await expect(first).toContainText(/\b52\b/);
  await expect(first).toHaveAttribute('aria-current', 'step');
  // The finding replaces the headline, with the server, the deciding values and the rule.
  await expect(app.headline).toContainText(deletes);
  await expect(page.locator('.headline')).toContainText(
    `${words.ruleNames['append-entries-3']}, §5.3`,
  );
  await expect(app.panel).toContainText(words.page.safety.properties['leader-completeness']);
  await expectNoAxeViolations(page, 'the verdict');

  await app.panel.getByRole('button', { name: words.traceReport.verdict.right }).click();
  await expect(app.headline).not.toContainText(deletes);
  await expect(app.panel).toContainText(textPattern(words.violationProof.rerun.not(ANY_VALUE)));

  await page.reload();
  await expect(app.panel).toContainText(textPattern(words.violationProof.rerun.not(ANY_VALUE)));
  await app.exitButton.click();
  await expect(app.headline).toContainText(deletes);
  await expect(first).toHaveAttribute('aria-current', 'step');
});

test('A dropped folder is searched for recordings, with its subfolders', async ({
  app,
  page,
}, testInfo) => {
  const folder = testInfo.outputPath('recordings');
  await cp(SAMPLE, join(folder, 'tests', 'backup', 'run.ndjson'));
  await cp(SAMPLE, join(folder, 'node_modules', 'other.ndjson'));
  await openReadyForFiles(app);
  // A script in the page cannot create a folder to drop.
  const devTools = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', { type, x: 200, y: 200, data });

  await expect(app.panel).toContainText(words.page.safety.properties['leader-completeness']);
  await expect(page.getByText('tests/backup/run.ndjson').first()).toBeVisible();
  await expect(page.getByText('other.ndjson')).toHaveCount(0);
});

test('A recording whose servers start again gets no verdict until the user says why', async ({
  app,
  page,
}) => {
  const { splitQuestion, newCluster, sameCluster, first } = words.traceReport.verdict;
  const question = page.getByRole('group', { name: splitQuestion });
  await openReadyForFiles(app);
  await dropOrPaste(page, 'drop', [['run.ndjson', toRecording(...FIRST_TEST, ...SECOND_TEST)]]);
  await expect(app.panel).toContainText(words.judge.undecided);
  await expect(page.getByText(words.page.safety.hold)).toHaveCount(0);
  await expectNoAxeViolations(page, 'the question');

  await question.getByRole('button', { name: newCluster }).press('Enter');
  await expect(page.getByText(words.page.safety.hold)).toBeVisible();
  await expect(question.getByRole('button', { name: newCluster, pressed: true })).toBeFocused();

  await question.getByRole('button', { name: sameCluster }).press('Enter');
  await expect(app.panel).toContainText(first.promise);
});
