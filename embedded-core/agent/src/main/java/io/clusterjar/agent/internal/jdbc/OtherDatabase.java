package io.clusterjar.agent.internal.jdbc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The databases that are not simulated, and the settings with which H2 takes their place. */
enum OtherDatabase {
    POSTGRESQL(
            "PostgreSQL",
            "postgresql",
            ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH",
            "org/postgresql/Driver"),
    MYSQL("MySQL", "mysql", ";MODE=MySQL;DATABASE_TO_LOWER=TRUE", "com/mysql/cj/jdbc/NonRegisteringDriver"),
    MARIADB("MariaDB", "mariadb", ";MODE=MariaDB;DATABASE_TO_LOWER=TRUE", "org/mariadb/jdbc/Driver"),
    SQL_SERVER(
            "SQL Server",
            "sqlserver",
            ";MODE=MSSQLServer;DATABASE_TO_UPPER=FALSE;CASE_INSENSITIVE_IDENTIFIERS=TRUE",
            "com/microsoft/sqlserver/jdbc/SQLServerDriver"),
    ORACLE("Oracle", "oracle", ";MODE=Oracle;DEFAULT_NULL_ORDERING=HIGH", "oracle/jdbc/driver/OracleDriver"),
    DB2("Db2", "db2", ";MODE=DB2;DEFAULT_NULL_ORDERING=HIGH", "com/ibm/db2/jcc/DB2Driver"),
    HSQLDB("HSQLDB", "hsqldb", ";MODE=HSQLDB;DEFAULT_NULL_ORDERING=FIRST", "org/hsqldb/jdbc/JDBCDriver"),
    DERBY(
            "Derby",
            "derby",
            ";MODE=Derby;DEFAULT_NULL_ORDERING=HIGH",
            "org/apache/derby/jdbc/EmbeddedDriver",
            "org/apache/derby/iapi/jdbc/AutoloadedDriver"),
    SQLITE("SQLite", "sqlite", "", "org/sqlite/JDBC");

    /** Takes precedence over {@code spring.jpa.database-platform}, so it replaces a dialect in either property. */
    static final String HIBERNATE_DIALECT =
            "\"spring.jpa.properties.hibernate.dialect=org.hibernate.dialect.H2Dialect\"";

    private static final String TESTCONTAINERS = "jdbc:tc:";
    private static final String TESTCONTAINERS_DRIVER = "org/testcontainers/jdbc/ContainerDatabaseDriver";

    private final String product;
    private final String protocol;
    private final String settings;
    private final List<String> drivers;

    OtherDatabase(String product, String protocol, String settings, String... drivers) {
        this.product = product;
        this.protocol = protocol;
        this.settings = settings;
        this.drivers = List.of(drivers);
    }

    /** Returns the internal names of the classes that implement {@code Driver.connect} for any of the databases. */
    static List<String> allDrivers() {
        List<String> all = new ArrayList<>(List.of(TESTCONTAINERS_DRIVER));
        Arrays.stream(values()).forEach(database -> all.addAll(database.drivers));
        return all;
    }

    /** Returns the database that a URL names, also through Testcontainers, or null. */
    static @Nullable OtherDatabase of(String url) {
        for (OtherDatabase database : values()) {
            if (url.startsWith("jdbc:" + database.protocol) || url.startsWith(TESTCONTAINERS + database.protocol)) {
                return database;
            }
        }
        return null;
    }

    static boolean isDriver(String className) {
        return Arrays.stream(values()).anyMatch(database -> database.hasDriver(className));
    }

    /** Compares the first two parts of the package, because the registered driver is often a subclass. */
    boolean hasDriver(String className) {
        String name = className.replace('.', '/');
        return drivers.stream().anyMatch(driver -> name.startsWith(vendorPackage(driver)));
    }

    private static String vendorPackage(String driver) {
        int end = driver.indexOf('/', driver.indexOf('/') + 1);
        return driver.substring(0, (driver.startsWith("org/apache/") ? driver.indexOf('/', end + 1) : end) + 1);
    }

    /** Returns true for a database that can run in the application's JVM. */
    boolean isEmbedded() {
        return this == HSQLDB || this == DERBY || this == SQLITE;
    }

    /** Returns the reason for {@code Task.fail}. It omits the URL, which may contain a password. */
    String refusal() {
        return refusal(product, settings);
    }

    static String refusalOfH2Server() {
        return refusal("an H2 server", "");
    }

    private static String refusal(String product, String settings) {
        return "connected to " + product + ", which is outside the simulation." + remedy(settings)
                + "\nThe connection was opened";
    }

    String limitation() {
        return limitation(product, settings);
    }

    static String limitation(String product, String settings) {
        return notSimulated(product) + remedy(settings);
    }

    static String limitationOfR2dbc() {
        return notSimulated("H2 through R2DBC")
                + " No setting changes that. Delete the rows at the start of each test, or replace the repositories with fakes";
    }

    private static String notSimulated(String product) {
        return "used " + product + ", which is not simulated. Threads do not switch in its"
                + " statements, so the test cannot find races in the database. Its data and locks also"
                + " outlive an instance and a seed.";
    }

    /** Liquibase does not find its own tables again if H2 has stored their names in lower case. */
    private static String remedy(String usual) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        boolean hasLiquibase = loader != null && loader.getResource("liquibase/Liquibase.class") != null;
        String settings = hasLiquibase ? usual.replace(";DATABASE_TO_LOWER=TRUE", "") : usual;
        return " Only in-memory H2 is simulated. Add com.h2database:h2 2.x in test scope, and set these properties, or"
                + " their equivalents without Spring Boot:\n"
                + "    \"spring.datasource.url=" + DatabaseUrl.IN_MEMORY + DatabaseUrl.DEFAULT_NAME + settings + "\",\n"
                + "    \"spring.datasource.driver-class-name=org.h2.Driver\",\n"
                + "    \"spring.jpa.database-platform=org.hibernate.dialect.H2Dialect\",\n" + "    "
                + HIBERNATE_DIALECT;
    }
}
