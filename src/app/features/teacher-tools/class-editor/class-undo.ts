import type { ClassPlan, PlanPart } from './class-editor.js';
import { saveStop, setStops, stopsOf } from './class-actions.js';
import { hasTypedWords, indexOfStop, withoutStops } from './stop-editing.js';

/** Reverses the latest removal or addition. An addition that has been edited since stays in the plan. */
export async function undoPlanChange(plan: ClassPlan): Promise<void> {
  const { changes } = plan.state;
  const change = changes.at(-1);
  if (change === undefined) return;
  plan.store.setState({ changes: changes.slice(0, -1), notice: null });
  if (!(await selectItemOf(plan, change))) return;
  if (!change.isAddition) {
    if (!(await putBack(plan, change))) plan.store.setState({ changes });
  } else if (isEdited(plan, change)) plan.notify('editsKept');
  else await takeOut(plan, change);
}

/** Puts back the addition that Undo took out last. */
export async function redoAddition(plan: ClassPlan): Promise<void> {
  const { undone } = plan.state;
  const part = undone.at(-1);
  if (part === undefined) return;
  plan.store.setState({ undone: undone.slice(0, -1) });
  if (!(await selectItemOf(plan, part))) return;
  if (await putBack(plan, part)) plan.notify(plan.state.notice, { ...part, isAddition: true });
  else plan.store.setState({ undone });
}

/** Selects the item to which a part's stops belong. Returns false if that item is gone. */
async function selectItemOf(plan: ClassPlan, part: PlanPart): Promise<boolean> {
  if ('entries' in part) return true;
  const { entries, selected, scratch } = plan.state;
  if (!entries.some(({ id }) => id === part.id)) return false;
  if (part.id !== selected?.id || scratch === null) await plan.select(part.id);
  return plan.state.selected?.id === part.id;
}

function isEdited({ state }: ClassPlan, part: PlanPart): boolean {
  if ('stops' in part)
    return stopsOf(state.scratch).some(
      (stop) => indexOfStop(part.stops, stop) >= 0 && hasTypedWords(stop),
    );
  return part.entries.some((added) =>
    state.entries.some(
      ({ id, name, revision }) =>
        id === added.id && (name !== added.name || revision !== added.revision),
    ),
  );
}

async function takeOut(plan: ClassPlan, part: PlanPart): Promise<void> {
  plan.store.setState(({ undone }) => ({ undone: [...undone, part] }));
  if ('entries' in part) return plan.takeOut(part.entries, part.index);
  const stops = stopsOf(plan.state.scratch);
  const index = stops.findIndex((stop) => indexOfStop(part.stops, stop) >= 0);
  const rest = index < 0 ? null : withoutStops(stops, index, part.stops.length);
  if (rest !== null) setStops(plan, rest, index);
}

/** Adds a part again, but keeps text that was typed at the same moments since. Returns false if there is no room. */
async function putBack(plan: ClassPlan, part: PlanPart): Promise<boolean> {
  if ('entries' in part) {
    await plan.insert(part.entries, part.index);
    return true;
  }
  const typed = stopsOf(plan.state.scratch).filter(
    (stop) => stop.place !== 'start' && hasTypedWords(stop),
  );
  const [first, ...more] = part.stops.map((stop) => typed[indexOfStop(typed, stop)] ?? stop);
  return first === undefined || saveStop(plan, first, ...more);
}
