import { serverOf } from '../../core/simulation/world.js';
import type { Raftarium } from '../store/store.js';
import { toggleLink } from '../features/faults/toggle-link.js';
import { playbackActionOf, type Player } from '../features/playback/player.js';
import { togglePanel } from '../ui/has-side-panel.js';
import { newRun } from '../features/settings/runs.js';
import { zoom } from '../diagrams/timeline/window.js';
import { leave } from './escape-key.js';
import { awaitsAnswer } from '../ui/awaits-answer.js';
import { loadPresenter } from '../features/presenter/lazy.js';
import { loadCauses } from '../features/causes/lazy.js';
import { loadFaults } from '../features/faults/lazy.js';
import { loadPredict } from '../features/predict/lazy.js';

/** Distance of a step with Shift and an arrow key, in ms. */
const STRIDE = 10;

/** The action of a keyboard shortcut; null for a key without one, or if it does not apply now. */
export function actionOf(
  raftarium: Raftarium,
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
): (() => void) | null {
  const { selection, preferences, presenting, view, watched, lecture } = raftarium.store.getState();
  const direction = shiftKey ? -1 : 1;
  const small = key.toLowerCase();
  const onNode = (act: (id: string) => void) =>
    selection?.kind === 'node' ? () => act(selection.id) : null;
  const onMessage = (act: (id: number) => void) =>
    selection?.kind === 'message' && !selection.over ? () => act(selection.exchange.id) : null;
  if (shiftKey && /^Arrow(Right|Left)$/.test(key))
    return () => raftarium.moveBy(key === 'ArrowRight' ? STRIDE : -STRIDE);
  if (shiftKey && lecture !== null && /^Page(Down|Up)$/.test(key))
    return () => lecture.open(lecture.at + (key === 'PageDown' ? 1 : -1));
  const playback = playbackActionOf(playerOf(raftarium), key, presenting);
  if (playback !== null) return playback;
  switch (small) {
    case 'b':
    case '.':
      return () => void loadPresenter().then(({ goBlack }) => goBlack(raftarium));
    case 'e':
      return () => raftarium.jump('election', direction);
    case 'c':
      return () => raftarium.jump('commit', direction);
    case 'a':
      return () => raftarium.jump('action', direction);
    case 'q':
      return () => raftarium.prefer({ skipQuiet: !preferences.skipQuiet });
    case 'w':
      return () => void loadCauses().then(({ askWhy }) => askWhy(raftarium, shiftKey ? 1 : -1));
    case 'v':
      return () => raftarium.show(view === 'cluster' ? 'space-time' : 'cluster');
    case '[':
      return () => zoom(raftarium, 2);
    case ']':
      return () => zoom(raftarium, 1 / 2);
    case '+':
    case '=':
      return () => raftarium.shiftSpeed(1);
    case '-':
      return () => raftarium.shiftSpeed(-1);
    case 'r':
      return () => request(raftarium);
    case 'k':
      return onNode((node) => raftarium.dispatch({ do: 'kill', node }));
    case 'u':
      return onNode((node) => raftarium.dispatch({ do: 'restart', node }));
    case 't':
      return onNode((node) => raftarium.dispatch({ do: 'time-out', node }));
    case 'f':
      return onNode((node) =>
        raftarium.dispatch({ do: isFrozen(raftarium, node) ? 'thaw' : 'freeze', node }),
      );
    case 'd':
      return onMessage((exchange) => raftarium.dispatch({ do: 'drop', exchange }));
    case 'l':
      return onMessage((exchange) => raftarium.dispatch({ do: 'delay', exchange, by: 50 }));
    case 's':
      return onMessage((exchange) => raftarium.dispatch({ do: 'duplicate', exchange }));
    case 'n':
      if (shiftKey) return () => newRun(raftarium);
      return onMessage((exchange) => raftarium.dispatch({ do: 'deliver', exchange }));
    case 'x':
      return selection?.kind === 'link'
        ? () => toggleLink(raftarium, selection.from, selection.to)
        : null;
    case 'h':
      return () => void loadFaults().then((tools) => tools.toggleHand(raftarium));
    case 'g':
      return () => void loadPredict().then((predicting) => predicting.togglePredicting(raftarium));
    case 'i':
      return () => togglePanel(raftarium);
    case 'p':
      return () => raftarium.present(!presenting);
    case 'm':
      return watched === null ? () => raftarium.openAbove('lab') : null;
    case '?':
      return () => raftarium.openAbove('help');
    case 'escape':
      return () => leave(raftarium);
    default:
      return /^[1-9]$/.test(small) ? numbered(raftarium, Number(small)) : null;
  }
}

const playerOf = (raftarium: Raftarium): Player => ({
  toggle: () => (awaitsAnswer(raftarium.store.getState()) ? raftarium.pause() : raftarium.toggle()),
  step: (direction) => raftarium.stepOver(direction),
  toStart: () => raftarium.toStart(),
  toEnd: () => raftarium.toEnd(),
});

function isFrozen({ store }: Raftarium, id: string): boolean {
  return serverOf(store.getState().moment.world, id)?.status === 'paused';
}

/** A number key chooses an answer if there is a question, and otherwise selects a node. */
function numbered(raftarium: Raftarium, number: number): (() => void) | null {
  const { tool, moment } = raftarium.store.getState();
  const choose = tool?.choice?.(number);
  if (choose != null) return choose;
  const id = moment.world.servers[number - 1]?.id;
  return id === undefined ? null : () => raftarium.select({ kind: 'node', id });
}

/** Submits the command field or, if the selected element has none, opens all actions. */
function request(raftarium: Raftarium): void {
  const form = document.querySelector<HTMLFormElement>('.acts .client-form');
  if (form === null) raftarium.unfold('act');
  else form.requestSubmit();
}
