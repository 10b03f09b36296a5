// What these functions need of the API. The services in api/ import from this folder, so it cannot import from them.
import type { components, paths } from '@api';

/** One rule that a change breaks. */
export type Violation = components['schemas']['ApiViolation'];
/** One difference that the changes make, whatever their number. */
export type Edit = components['schemas']['Review']['edits'][number] &
  Pick<components['schemas']['ApiEdit'], 'default' | 'insert' | 'point'> & {
    /** The edit of an entry has the edit of its whole list here. */
    whole?: Edit;
  };
export type Operation = components['schemas']['Operation'];
export type Hit = paths['/api/v1/search']['get']['responses'][200]['content']['application/json']['results'][number];
export type Alarm = components['schemas']['Alarm'];
export type AlarmList = paths['/api/v1/alarms']['get']['responses'][200]['content']['application/json'];

/** What a change would do at a system behind a backend. */
export type Preview = components['schemas']['ApiPreview'];

/** What an answer says of a change that is allowed and may not be meant so. */
export type Warned = Pick<components['schemas']['ApiChange'], 'warnings' | 'not-in-effect'>;
