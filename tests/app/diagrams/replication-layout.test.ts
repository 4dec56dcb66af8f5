import { describe, expect, it } from 'vitest';
import { messageFormsOf } from '../../../src/app/diagrams/replication/message-forms.js';
import {
  chooseMessageForms,
  spreadMessages,
} from '../../../src/app/diagrams/replication/track-layout.js';
import {
  GROWN_WIDTH_EM,
  layOutView,
  viewCssVariables,
} from '../../../src/app/diagrams/replication/view-layout.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import { enReplication } from '../../../src/i18n/en/replication.js';

describe('The view', () => {
  it.each([
    [97, 27, 7, 'full'],
    [58, 16, 5, 'compact'],
    [58, 10, 5, 'minimal'],
    [58, 9, 5, 'logs-alone'],
    [28, 24, 5, 'full'],
    [28, 20, 5, 'compact'],
    [28, 11, 5, 'minimal'],
    [28, 10, 5, 'logs-alone'],
    [0, 0, 9, 'full'],
  ])('of %i × %i rem with %i servers has the form %s', (width, height, servers, name) => {
    expect(layOutView(width, height, servers).form.name).toBe(name);
  });

  it.each([
    [50.9, true],
    [51, false],
    [0, false],
  ])('with a width of %d rem is narrow: %s', (width, isNarrow) => {
    expect(layOutView(width, 30, 3).isNarrow).toBe(isNarrow);
  });

  it.each([
    ['has no room to spare', 97, 19, 1],
    ['is as wide as a projector', 58, 60, 1],
    ['is limited by its height', 106, 26, 1.2],
    ['is limited by its width', 70, 60, 1.2],
    ['is huge', 200, 100, 1.6],
  ])('that %s has its scale', (_, width, height, scale) => {
    expect(layOutView(width, height, 3).scale).toBe(scale);
  });

  it.each([
    ['lacks room for cells with two lines', 16, 0, 1],
    ['has a little room', 19.15, 0.333, 1],
    ['has more than its margins can take', 26, 0.75, 1.2],
  ])('that %s gets its margins before it grows', (_, height, margin, scale) => {
    expect(layOutView(106, height, 3)).toMatchObject({ margin: expect.closeTo(margin), scale });
  });

  it('grows further in a lesson, and further still without the leader’s records', () => {
    const { anyRun, lesson, withoutRecords } = GROWN_WIDTH_EM;
    const scales = [anyRun, lesson, withoutRecords].map(
      (em) => layOutView(58, 60, 3, true, em).scale,
    );
    expect(scales).toEqual([1, 1.1, 1.3]);
  });

  it('gives its heights to the style sheets, enlarged by its scale', () => {
    const variables = viewCssVariables({ ...layOutView(97, 27, 3), scale: 2 }, 3);
    expect(variables).toMatchObject({
      '--scale': 2,
      '--axis-height': '3rem',
      '--title-height': '0rem',
      '--rows-height': expect.stringMatching(/^25\.4/),
    });
  });
});

describe('A track', () => {
  const long = [10, 6, 2];
  it.each([
    ['shows the first form that leaves room to move', [long], 12, [0]],
    ['shortens a message that would fill it', [long], 11, [1]],
    ['uses an icon even if that fills it', [long], 2, [2]],
    ['leaves out a message without room for an icon', [long, long], 4.1, [2]],
    ['gives each message an icon before any gets more', [long, long], 8, [2, 2]],
    ['gives the most important message more first', [long, long], 12.1, [1, 2]],
    ['gives the rest to the next message', [long, long], 16.2, [0, 1]],
  ])('%s', (_, messages, width, forms) => {
    expect(chooseMessageForms(messages, width)).toEqual(forms);
  });

  it.each([
    ['leaves distant messages in place', [1, 0.25], [16, 4]],
    ['moves a message aside', [0.5, 0.4], [10.55, 6.4]],
    ['keeps two messages at the log on the track', [0, 0], [0, 4.15]],
    ['keeps two messages at the records on the track', [1, 1], [11.85, 16]],
  ])('%s', (_, places, lefts) => {
    const messages = places.map((place) => ({ width: 4, place }));
    expect(spreadMessages(messages, 20)).toEqual(lefts.map((left) => expect.closeTo(left)));
  });
});

const append = (count: number, success?: boolean, prevLogIndex = 2, term = 1) =>
  ({
    path: '/append_entries',
    request: {
      prevLogIndex,
      entries: Array.from({ length: count }, (_, i) => ({ term, command: `SET x = ${i}` })),
    },
    reply: success === undefined ? null : { failure: null, body: { success } },
  }) as unknown as Exchange;
const formsOf = (exchange: Exchange, showsTermsAlone = false) =>
  messageFormsOf(exchange, { label: 'words', range: enReplication.range, showsTermsAlone });
const textsOf = (...args: Parameters<typeof formsOf>) =>
  formsOf(...args).map((form) => {
    if (form.kind === 'entries') return form.entries.map(({ text }) => text).join();
    return form.kind === 'words' ? `${form.sign} ${form.text}` : form.sign;
  });

describe('A message on a track', () => {
  it.each([
    ['a request', append(2), ['x=0,x=1', 'entries 3–4', 'content']],
    ['a request with too many entries', append(13), ['entries 3–15', 'content']],
    ['a recorded request', append(1, undefined, -1, -1), ['?', 'entry ?', 'content']],
    ['a heartbeat', append(0), ['heartbeat']],
    ['the reply to a heartbeat', append(0, true), ['tick']],
    ['the rejection of a heartbeat', append(0, false), ['cross words', 'cross']],
    ['a confirmation', append(1, true), ['tick words', 'tick']],
    [
      'a request for a vote',
      { path: '/request_vote', request: { candidateId: 'S1' }, reply: null } as Exchange,
      ['question words', 'question'],
    ],
  ])('has these forms if it is %s', (_, exchange, texts) => {
    expect(textsOf(exchange)).toEqual(texts);
  });

  it('shows terms alone if the logs do', () => {
    expect(textsOf(append(2, undefined, 0, 4), true).slice(0, 2)).toEqual(['4,4', 'entries 1–2']);
  });

  it('is wide enough for its text', () => {
    expect([formsOf(append(2))[0]!.widthEm, formsOf(append(1, true))[0]!.widthEm]).toEqual([
      expect.closeTo(5.91, 1),
      expect.closeTo(5, 1),
    ]);
  });
});
