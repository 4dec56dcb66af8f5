import { Suspense, useMemo, useState } from 'react';
import { serverOf } from '../../../core/simulation/world.js';
import type { Selection } from '../../store/state.js';
import { RealActions } from '../attached/lazy.js';
import { useApp, useMessages, useSlice, useStill, useWatched } from '../../ui/app-context.js';
import { actsFor, inPlace, type Act } from './acts.js';
import { ActsBeyond } from './beyond.js';

/** For a selected element, an action and its opposite share a React key, so the button keeps the focus. */
const PAIRS: Readonly<Partial<Record<Act['name'], string>>> = {
  restart: 'crash',
  thaw: 'freeze',
  heal: 'cut',
  healLink: 'cut',
  cutOff: 'cut',
};

interface Props {
  readonly on: Selection | null;
  /** Limits the buttons to these actions. */
  readonly only?: readonly Act['name'][];
}

/** Buttons for the actions on the selected element or, if nothing is selected, for suggested actions. */
export function ActButtons(props: Props) {
  const isBeyond = useSlice(({ moment }) => moment.world.capabilities.length > 0);
  const usual = <UsualActs {...props} />;
  if (!isBeyond || props.only !== undefined) return usual;
  return <ActsBeyond on={props.on}>{usual}</ActsBeyond>;
}

function UsualActs({ on, only }: Props) {
  const words = useMessages().acts;
  const { raftarium } = useApp();
  const world = useStill();
  const possible = useMemo(() => actsFor(world, on), [on, world]);
  const [placed, place] = useState({ possible, acts: possible });
  if (placed.possible !== possible) place({ possible, acts: inPlace(placed.acts, possible) });
  const { acts } = placed;
  const watched = useWatched();
  const greets = useSlice((state) => state.greets);
  if (watched && on?.kind !== 'link') {
    const server = on?.kind === 'node' ? serverOf(world, on.id) : undefined;
    return <Suspense>{server !== undefined && <RealActions server={server} />}</Suspense>;
  }
  const offered = acts.filter(({ name }) => only?.includes(name) ?? true);
  return offered.map((act) => (
    <button
      key={(on !== null && PAIRS[act.name]) || act.name}
      type="button"
      // The greeting claims something about Raft, and this button tests it.
      className={greets && act.name === 'crashLeader' ? 'primary' : undefined}
      onClick={() => raftarium.dispatch(act.command)}
    >
      {act.node === undefined ? words.names[act.name] : words[act.name](act.node)}
    </button>
  ));
}
