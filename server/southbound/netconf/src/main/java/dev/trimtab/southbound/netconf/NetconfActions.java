package dev.trimtab.southbound.netconf;

import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.netconf.data.UnwritableException;
import dev.trimtab.southbound.netconf.data.XmlData;
import dev.trimtab.southbound.netconf.library.DeviceModule;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Calls a device's RPCs and actions. Each call has a session of its own, so whatever it locks or sets there ends with it. */
record NetconfActions(NetconfConnection connection, XmlData codec) {
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Whether a device with these modules has an action. An empty list means that its modules are unknown. */
    static boolean isOffered(SchemaAction action, List<Backend.Module> modules) {
        String module = action.input().module();
        return !DeviceModule.isOfProtocol(module)
                && !action.input().qname().getNamespace().toString().equals(XmlText.NETCONF)
                && (modules.isEmpty()
                        || modules.stream().anyMatch(one -> one.name().equals(module)));
    }

    String call(ActionCall call) {
        try (NetconfSession session = open(call)) {
            return codec.output(call.action(), session.call(codec.call(call.action(), call.path(), call.input())));
        } catch (UnwritableException e) {
            throw new Failure.FailedPrecondition(String.valueOf(e.getMessage())).asException();
        } catch (RpcException e) {
            throw e.isPartial() || e.tag().equals("operation-failed")
                    ? failed(call, e, false)
                    : new Failure.FailedPrecondition("the device refuses: " + e.getMessage()).asException();
        } catch (IOException e) {
            throw failed(call, e, true);
        }
    }

    private NetconfSession open(ActionCall call) {
        try {
            return connection.another();
        } catch (IOException _) {
            throw new Failure.Unavailable("the device of target " + call.target(), RETRY).asException();
        }
    }

    private static FailureException failed(ActionCall call, Exception cause, boolean isUnanswered) {
        return new Failure.ActionFailed(
                        "action " + call.actionPath() + " failed at the device, and may have taken effect: "
                                + cause.getMessage(),
                        isUnanswered)
                .asException();
    }
}
