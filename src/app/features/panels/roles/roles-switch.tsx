import { useWords } from '../../../ui/app-context.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { SHOWS_ROLES_DRAFT_KEY } from './shows-roles.js';

/** Switches the Votes tab between its table and the diagram of roles. */
export function RolesSwitch() {
  const words = useWords().votesAndLogAnnotations.votes;
  const [showsRoles = false, setShowsRoles] = usePersistedDraft(SHOWS_ROLES_DRAFT_KEY);
  return (
    <ToggleSwitch checked={showsRoles} onChange={setShowsRoles}>
      {words.showRoles}
    </ToggleSwitch>
  );
}
