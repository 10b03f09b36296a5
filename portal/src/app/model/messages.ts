import { readable } from './values';

const CODES =
  'CANCELLED|UNKNOWN|INVALID_ARGUMENT|DEADLINE_EXCEEDED|NOT_FOUND|ALREADY_EXISTS|PERMISSION_DENIED|RESOURCE_EXHAUSTED|FAILED_PRECONDITION|ABORTED|OUT_OF_RANGE|UNIMPLEMENTED|INTERNAL|UNAVAILABLE|DATA_LOSS|UNAUTHENTICATED';
const CODE_BEFORE_REASON = new RegExp(`(?<=^|: )((${CODES}): |rpc error: code = \\w+ desc = )`, 'g');
const CODE_ALONE = new RegExp(`(?<=^|: )(${CODES})$`);
const CONNECTION_LOST =
  /(?<=^|: )(io exception|Network closed for unknown reason|Keepalive failed\. The connection is likely gone|Channel shutdown(Now)? invoked)/g;

/** A status message of the server or a backend, with local times and without gRPC's terms. */
export function plainMessage(text = ''): string {
  return readable(text)
    .replace(CODE_BEFORE_REASON, '')
    .replace(CODE_ALONE, code => code.toLowerCase().replaceAll('_', ' '))
    .replace(CONNECTION_LOST, 'the connection was lost');
}
