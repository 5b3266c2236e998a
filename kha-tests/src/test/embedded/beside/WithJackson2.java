import com.fasterxml.jackson.databind.ObjectMapper;
import embedded.Service;
import io.kha.testing.SimulatedFleet;

/** Brings up a simulated cluster, and writes its report with the program's own Jackson 2. */
void main() throws Exception {
    var cluster = Service.cluster();
    var report = new Service(SimulatedFleet.of(cluster)).keep(cluster);
    var mapper = new ObjectMapper();
    var written = mapper.writeValueAsString(report);
    if (!mapper.readTree(written).equals(mapper.readTree(report.toJson()))) {
        throw new IllegalStateException("Jackson 2 writes another report: " + written);
    }
    IO.println("Jackson " + mapper.version() + " writes kha's report");
}
